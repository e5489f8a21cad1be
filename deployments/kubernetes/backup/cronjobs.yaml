apiVersion: batch/v1
kind: CronJob
metadata:
  name: engram-backup
spec:
  schedule: "17 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 21600
      template:
        spec:
          serviceAccountName: engram-backup
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: engram-ops
              image: registry.example.com/engram
              command:
                [engram-ops, backup, run, --destination=$(BACKUPS), --keep-last=7, --older-than=30d]
              envFrom:
                - configMapRef: { name: engram-ops }
                - configMapRef: { name: engram-backup }
              resources:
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
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: engram-archive
spec:
  schedule: "*/5 * * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 3600
      template:
        spec:
          serviceAccountName: engram-backup
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: engram-ops
              image: registry.example.com/engram
              command: [engram-ops, backup, archive, --destination=$(BACKUPS)]
              envFrom:
                - configMapRef: { name: engram-ops }
                - configMapRef: { name: engram-backup }
              resources:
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
