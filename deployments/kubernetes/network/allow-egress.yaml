# Lets the nodes send to each other. Use it only if another policy already limits their egress:
# as the first such policy, it would close everything else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: engram-nodes-egress
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: engram }
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: engram }
      ports:
        - { protocol: TCP, port: 7432 }
        - { protocol: UDP, port: 7946 }
