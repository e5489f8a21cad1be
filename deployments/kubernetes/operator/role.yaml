# No rights outside the namespace, and none to change a template. `exec` can read the secrets that a pod has mounted.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: engram-ops
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: engram-ops
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
  # doctor
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list] }
  - { apiGroups: [""], resources: [pods/log], verbs: [get] }
  - { apiGroups: [""], resources: [events], verbs: [list] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list] }
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: [engram], verbs: [get] }
  # changes list
  - { apiGroups: [apps], resources: [controllerrevisions], verbs: [list] }
  - { apiGroups: [""], resources: [configmaps], resourceNames: [engram], verbs: [get] }
  # node add
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [engram], verbs: [patch] }
  # upgrade run, node restart
  - { apiGroups: [""], resources: [pods], verbs: [delete] }
  # maintenance
  - {
      apiGroups: [""],
      resources: [configmaps],
      resourceNames: [engram-maintenance],
      verbs: [get, patch],
    }
---
# `engram-ops maintenance` keeps its marks in the annotations.
apiVersion: v1
kind: ConfigMap
metadata:
  name: engram-maintenance
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: engram-ops
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: engram-ops }
subjects:
  - { kind: ServiceAccount, name: engram-ops }
