# Lets the Prometheus operator watch the cluster: kubectl apply -k deployments/kubernetes/monitoring
# Before: a blackbox exporter, see content/operations/monitoring/dashboards.md. Many installations of the operator take only
# resources with a label of theirs: set it here.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: engram
resources:
  - servicemonitor.yaml
  - probes.yaml
  - prometheusrule.yaml
  - alertmanagerconfig.yaml
configurations:
  - namespace-label.yaml
labels:
  - pairs:
      release: kube-prometheus-stack
