apiVersion: v1
kind: ServiceAccount
metadata:
  name: engram-backup
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: engram-backup
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
  # Nothing is pruned while a pod is under maintenance.
  - { apiGroups: [""], resources: [configmaps], resourceNames: [engram-maintenance], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: engram-backup
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: engram-backup }
subjects:
  - { kind: ServiceAccount, name: engram-backup }
