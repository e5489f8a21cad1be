# A daily backup, and the logs every five minutes. Needs ../operator; see the page Take a snapshot and export it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - role.yaml
  - cronjobs.yaml
