# Lets the receiver ask the Prometheus of kube-prometheus, whose own NetworkPolicy shuts it out.
# Apply this only if `kubectl get networkpolicy prometheus-k8s --namespace monitoring` finds that policy. Without it,
# this one would close Prometheus to everything else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: runbook-receiver-to-prometheus, namespace: monitoring }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: kube-prometheus }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: { matchLabels: { app: runbook-receiver } } }]
      ports: [{ port: 9090, protocol: TCP }]
