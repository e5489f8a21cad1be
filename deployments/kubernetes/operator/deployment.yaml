apiVersion: v1
kind: ConfigMap
metadata:
  name: engram-ops
data:
  CLUSTER_NODES: engram-client
  ENGRAM_STATEFULSET: engram
  ENGRAM_API_KEY_FILE: /etc/engram-ops/api-key
  NODE_EXTRA_CA_CERTS: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
  HOME: /tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: engram-ops
spec:
  # With two pods, `kubectl exec` could choose the one that is about to end.
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: engram-ops }
  template:
    metadata:
      labels: { app.kubernetes.io/name: engram-ops }
    spec:
      serviceAccountName: engram-ops
      # So that `sleep` is not process 1, which would neither end on a signal nor reap what commands leave.
      shareProcessNamespace: true
      # It is needed most when a host fails, so it does not wait the usual five minutes.
      tolerations:
        - {
            key: node.kubernetes.io/unreachable,
            operator: Exists,
            effect: NoExecute,
            tolerationSeconds: 10,
          }
        - {
            key: node.kubernetes.io/not-ready,
            operator: Exists,
            effect: NoExecute,
            tolerationSeconds: 10,
          }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: engram-ops
          image: registry.example.com/engram
          command: [sleep, infinity]
          workingDir: /tmp
          envFrom:
            - configMapRef: { name: engram-ops }
          resources:
            # With less, commands starve on a busy host.
            requests: { cpu: 100m, memory: 128Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: access, mountPath: /etc/engram-ops, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: access
          secret: { secretName: engram-ops }
        - name: tmp
          emptyDir: {}
