# Runs `runbook receive` in the cluster that it diagnoses. `runbook explain kubernetes` has the steps.
apiVersion: v1
kind: ServiceAccount
metadata: { name: runbook-receiver, namespace: monitoring }
---
# The receiver can read workloads, what they depend on, their events and their logs. It can change nothing, and cannot read Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: runbook-receiver }
rules:
  - apiGroups: [""]
    resources: [pods, pods/log, events, nodes, services, persistentvolumeclaims]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [namespaces, persistentvolumes, resourcequotas]
    verbs: [get, list, watch]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [deployments, replicasets, statefulsets, daemonsets]
    verbs: [get, list, watch]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: runbook-receiver }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: runbook-receiver }
subjects: [{ kind: ServiceAccount, name: runbook-receiver, namespace: monitoring }]
---
# This job makes the token that Alertmanager must send, unless there is one. It can create Secrets, but cannot read or change any.
apiVersion: v1
kind: ServiceAccount
metadata: { name: runbook-receiver-token, namespace: monitoring }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: runbook-receiver-token, namespace: monitoring }
rules: [{ apiGroups: [""], resources: [secrets], verbs: [create] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: runbook-receiver-token, namespace: monitoring }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: runbook-receiver-token }
subjects: [{ kind: ServiceAccount, name: runbook-receiver-token, namespace: monitoring }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: runbook-receiver-token, namespace: monitoring }
spec:
  # A job cannot be edited, so it must be gone before this file is applied with another image.
  ttlSecondsAfterFinished: 60
  template:
    spec:
      serviceAccountName: runbook-receiver-token
      restartPolicy: OnFailure
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: token
          # Replace this too.
          image: runbook-receiver:1
          command:
            - bash
            - -euc
            - |
              token=$(od -An -N24 -tx1 /dev/urandom | tr -dc 0-9a-f) && test ${#token} = 48 || exit 1
              answer=$(printf %s "$token" | kubectl create secret generic runbook-receiver-token \
                --namespace monitoring --from-file token=/dev/stdin 2>&1) || [[ $answer == *"already exists"* ]] || failed=1
              echo "$answer"
              exit "${failed:-0}"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: runbook-receiver, namespace: monitoring }
spec:
  # A second replica would not know which alerts the first has already diagnosed.
  replicas: 1
  selector: { matchLabels: { app: runbook-receiver } }
  template:
    metadata: { labels: { app: runbook-receiver } }
    spec:
      serviceAccountName: runbook-receiver
      # The pod's own first process then reaps the orphans of a step, which Node would leave as zombies.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: receiver
          # Replace this with the name under which you have pushed the image of the Containerfile.
          image: runbook-receiver:1
          args:
            - receive
            - --listen=0.0.0.0:9097
            - --token-file=/secrets/token
            - --post-to=/secrets/chat-url
            - --state=/tmp/receiver
          env: [{ name: HOME, value: /tmp }]
          ports: [{ name: http, containerPort: 9097 }]
          readinessProbe: { httpGet: { path: /healthz, port: http } }
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /secrets, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secrets
          projected:
            sources:
              - secret: { name: runbook-receiver, items: [{ key: chat-url, path: chat-url }] }
              - secret: { name: runbook-receiver-token }
        # Alerts and messages that are still open outlast a restart of the container here, but not the pod.
        - { name: tmp, emptyDir: {} }
---
apiVersion: v1
kind: Service
metadata: { name: runbook-receiver, namespace: monitoring }
spec:
  selector: { app: runbook-receiver }
  ports: [{ name: http, port: 9097, targetPort: http }]
