#!/bin/bash
# Prints a record for the audit: the objects of a namespace without their status, and the nodes with a taint for it.
#   record-namespace.sh NAMESPACE
set -euo pipefail
kinds=statefulsets,deployments,daemonsets,cronjobs,jobs,pods,services,configmaps,secrets,persistentvolumeclaims,networkpolicies
kinds+=,poddisruptionbudgets,resourcequotas,limitranges,serviceaccounts,roles,rolebindings,nodes
kubectl get "$kinds" --namespace "$1" -o json | jq --arg namespace "$1" '
  def lines: paths(scalars != null) as $path | getpath($path) | tostring | split("\n")[] |
    "| \($path | map(strings) | join(".")): \(.)";
  def content:
    if .kind == "Secret" then ["| version \(.metadata.resourceVersion)"]
    elif .kind == "Pod" then ["| uid \(.metadata.uid)"]
    elif .kind == "Node" then [.spec | {unschedulable} | lines]
    else [{labels: .metadata.labels} + del(.apiVersion, .kind, .metadata, .status) | lines] end;
  # The Jobs of a CronJob come and go by themselves.
  [.items[] | select(.kind != "Job" or .metadata.ownerReferences == null) | select(.kind != "Node" or any(.spec.taints[]?; .value == $namespace)) |
    {key: "\(.kind | ascii_downcase):\(.metadata.name)", value: (["exists"] + content)}] |
  {format: 1, hosts: {Kubernetes: {objects: from_entries}}}'
