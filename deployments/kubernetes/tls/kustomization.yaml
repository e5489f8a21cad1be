# HTTPS, with the secret engram-tls: tls.crt, tls.key and ca.crt, as cert-manager writes them. Pods change their addresses,
# so all have one certificate, for the name engram-client. A patch does nothing where its target is not deployed.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: StatefulSet, name: engram }
    patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: engram }
      spec:
        template:
          metadata:
            annotations: { prometheus.io/scheme: https }
          spec:
            containers:
              - name: engram
                env:
                  - { name: ENGRAM_TLS_CERT_FILE, value: /etc/engram-tls/tls.crt }
                  - { name: ENGRAM_TLS_KEY_FILE, value: /etc/engram-tls/tls.key }
                  - { name: ENGRAM_TLS_CA_FILE, value: /etc/engram-tls/ca.crt }
                  - { name: ENGRAM_TLS_SERVER_NAME, value: engram-client }
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
                volumeMounts:
                  - { name: tls, mountPath: /etc/engram-tls, readOnly: true }
            volumes:
              - name: tls
                secret: { secretName: engram-tls, defaultMode: 288 }
  - target: { kind: ConfigMap, name: engram-ops }
    patch: |
      - { op: add, path: /data/ENGRAM_CA_FILE, value: /etc/engram-ops/ca.crt }
      - { op: add, path: /data/ENGRAM_TLS_SERVER_NAME, value: engram-client }
  - target: { kind: ServiceMonitor, name: engram }
    patch: |
      - { op: add, path: /spec/endpoints/0/scheme, value: https }
      - op: add
        path: /spec/endpoints/0/tlsConfig
        value: { serverName: engram-client, ca: { secret: { name: engram-tls, key: ca.crt } } }
  - target: { kind: Probe, name: engram-.* }
    patch: |
      - op: add
        path: /spec/targets/staticConfig/relabelingConfigs/-
        value: { sourceLabels: [__param_target], regex: "http:(.+)", replacement: "https:$1", targetLabel: __param_target }
  - target: { kind: Job, name: engram-load }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: ENGRAM_CA_FILE, value: /key/ca.crt } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: ENGRAM_TLS_SERVER_NAME, value: engram-client } }
