# Tells kustomize that `namespace:` also sets this label of the alerts, by which the operator routes them.
namespace:
  - kind: PrometheusRule
    path: spec/groups/rules/labels/namespace
