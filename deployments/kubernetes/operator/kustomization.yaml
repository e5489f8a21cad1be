# The pod in which `engram-ops` runs. Before: the secret engram-ops, see the page Deploy on Kubernetes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - role.yaml
  - deployment.yaml
