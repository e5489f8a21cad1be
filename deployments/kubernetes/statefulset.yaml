apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: engram
  namespace: engram
  labels:
    app.kubernetes.io/name: engram
spec:
  replicas: 3
  serviceName: engram
  # After a power cut no pod may wait for another one: each needs the others to have a majority.
  podManagementPolicy: Parallel
  updateStrategy:
    # A changed template reaches a pod when an operator deletes it. Kubernetes would go on as soon as a pod is ready, but
    # a ready pod may still lack writes.
    type: OnDelete
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: engram
  template:
    metadata:
      labels:
        app.kubernetes.io/name: engram
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "7432"
        prometheus.io/path: /metrics
    spec:
      automountServiceAccountToken: false
      # On SIGTERM a node transfers its primaries, leaves the cluster, and exits within ten seconds.
      terminationGracePeriodSeconds: 60
      # As PID 1, a node would ignore a SIGTERM that arrives before it has installed its handler.
      shareProcessNamespace: true
      affinity:
        podAntiAffinity:
          # Two copies on one host are lost together, so a pod rather waits for a host of its own.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: engram
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: engram
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: engram
          image: engram
          command: ["engram", "start", "--config", "/etc/engram/engram.toml"]
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # The address and not the name: at the start of a pod its name need not be known yet. IPv6 needs the brackets.
            - name: ENGRAM_CLUSTER_ADVERTISE_ADDR
              value: "[$(POD_IP)]:7946"
          envFrom:
            # The AWS_… variables for the bucket with the backups.
            - secretRef:
                name: engram-backup
                optional: true
          ports:
            - name: http
              containerPort: 7432
              protocol: TCP
            - name: swim
              containerPort: 7946
              protocol: UDP
          # Reading a long log takes a while; ten minutes at most before it counts as hung.
          startupProbe:
            httpGet:
              path: /health/alive
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          # Restarts a process that hangs, and nothing else: a node without a majority must not be restarted for it.
          livenessProbe:
            httpGet:
              path: /health/alive
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 3
          resources:
            # An example: see content/operations/capacity-planning/sizing-and-triggers.md. No CPU limit,
            # because a node that is held back looks like one that fails.
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/engram
            - name: config
              mountPath: /etc/engram
              readOnly: true
            - name: keys
              mountPath: /etc/engram-keys
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: engram
        - name: keys
          secret:
            secretName: engram-keys
            # 0440, readable for fsGroup; a node refuses keys that others may change.
            defaultMode: 288
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: engram
      spec:
        # One node mounts it at a time, so a pod that is only unreachable keeps a second one from writing to it.
        accessModes: [ReadWriteOncePod]
        resources:
          requests:
            storage: 100Gi
