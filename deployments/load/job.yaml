apiVersion: batch/v1
kind: Job
metadata:
  name: engram-load
spec:
  completionMode: Indexed
  # Both numbers, and the one in --shard, must be equal. Each pod needs a host without a node or another generator.
  completions: 4
  parallelism: 4
  # A share that is repeated later would not be part of the same load.
  backoffLimit: 0
  activeDeadlineSeconds: 7200
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      # A generator that shares its host with a node or another generator makes the run inconclusive.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: engram }
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { job-name: engram-load }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: load
          image: engram
          command: [engram-ops, load, run]
          args:
            - --workload=/workload/specification.properties
            - --shard=$(JOB_COMPLETION_INDEX)/4
            - --no-fill
            - --linger=15ms
            - --window=1m
          env:
            - { name: CLUSTER_NODES, value: engram-0.engram }
            - { name: ENGRAM_API_KEY_FILE, value: /key/api-key }
            # The user has no home folder in the image.
            - { name: HOME, value: /tmp }
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: workload, mountPath: /workload, readOnly: true }
            - { name: key, mountPath: /key, readOnly: true }
      volumes:
        - name: workload
          configMap: { name: engram-workload }
        - name: key
          secret: { secretName: engram-load }
