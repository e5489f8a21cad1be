# Lets the nodes receive from each other. Use it only if another policy already limits their ingress:
# as the first such policy, it would close everything else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: engram-nodes-ingress
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: engram }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: engram }
      ports:
        - { protocol: TCP, port: 7432 }
        - { protocol: UDP, port: 7946 }
