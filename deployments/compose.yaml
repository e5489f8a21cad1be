# A cluster of three on one machine, with everything that watches it. In the project's folder:
#   docker compose --file deployments/compose.yaml up
# Grafana: http://localhost:3000. Runbooks: http://localhost:4321. A node: http://localhost:7432.
# Nothing is reachable from other machines.
name: engram

x-engram: &engram
  image: engram
  pull_policy: never

x-node: &node
  <<: *engram
  init: true
  # A node that returns at a new address is refused until the others have given up the old one.
  restart: on-failure
  # The log also goes to a file, which `log-shipper` reads.
  entrypoint:
    - bash
    - -c
    - ENGRAM_DATA_DIR=/var/lib/engram/$$HOSTNAME exec engram start --config /etc/engram/engram.toml 2> >(tee -a /var/lib/engram/$$HOSTNAME.log >&2)
  healthcheck:
    # Without spaces, at which Podman 4.3 splits an argument.
    test:
      [
        CMD,
        node,
        -e,
        "fetch('http://127.0.0.1:7432/health/alive').then(({ok})=>process.exit(+!ok))",
      ]
    interval: 5s
    timeout: 5s
    retries: 24
  volumes:
    - nodes:/var/lib/engram
    - ./compose/engram.toml:/etc/engram/engram.toml:ro

# The exporter of a host, in the network of its node: Prometheus expects it at the same name.
x-host: &host
  image: prom/node-exporter:v1.13.1

services:
  node-1:
    <<: *node
    # Only here: services that build the same tag at once can fail with `already exists`.
    build:
      context: ..
      dockerfile: deployments/compose/Containerfile
    hostname: node-1
    ports: ["127.0.0.1:7432:7432"]
  node-2:
    <<: *node
    hostname: node-2
  node-3:
    <<: *node
    hostname: node-3

  initialize:
    <<: *engram
    entrypoint: [node, /initialize.ts]
    restart: on-failure
    depends_on:
      node-1: { condition: service_healthy }
      node-2: { condition: service_healthy }
      node-3: { condition: service_healthy }
    volumes:
      - ./compose/initialize.ts:/initialize.ts:ro

  site:
    build:
      context: ..
      dockerfile: deployments/compose/Containerfile
      target: site
    init: true
    ports: ["127.0.0.1:4321:4321"]

  local-links:
    <<: *engram
    user: root
    entrypoint: [sh, /deployments/compose/local-links.sh]
    volumes:
      - ./:/deployments:ro
      - rules:/rules
      - dashboards:/dashboards

  host-1:
    <<: *host
    network_mode: service:node-1
    depends_on: [node-1]
  host-2:
    <<: *host
    network_mode: service:node-2
    depends_on: [node-2]
  host-3:
    <<: *host
    network_mode: service:node-3
    depends_on: [node-3]

  blackbox-exporter:
    image: prom/blackbox-exporter:v0.30.0
    command: [--config.file=/etc/blackbox/blackbox.yml]
    volumes:
      - ./blackbox:/etc/blackbox:ro

  prometheus:
    image: prom/prometheus:v3.17.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=40d
      - --web.external-url=http://localhost:9090
    depends_on:
      local-links: { condition: service_completed_successfully }
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - rules:/etc/prometheus:ro
      - prometheus:/prometheus

  alertmanager:
    image: prom/alertmanager:v0.35.1
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --web.external-url=http://localhost:9093
    ports: ["127.0.0.1:9093:9093"]
    volumes:
      - ./compose/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro

  loki:
    image: grafana/loki:3.7.11
    command: [-config.file=/etc/loki/loki.yml]
    volumes:
      - ./loki:/etc/loki:ro
      - loki:/loki

  log-shipper:
    image: grafana/alloy:v1.23.0
    command: [run, --storage.path=/var/lib/alloy/data, /etc/alloy/files.alloy]
    volumes:
      - ./compose/files.alloy:/etc/alloy/files.alloy:ro
      - nodes:/var/lib/engram:ro

  grafana:
    image: grafana/grafana:13.3.1
    environment:
      # Whoever can open a port of this machine may look and edit.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Admin
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/operational-runbook.json
    depends_on:
      local-links: { condition: service_completed_successfully }
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - dashboards:/etc/grafana/dashboards:ro

volumes:
  nodes:
  prometheus:
  loki:
  rules:
  dashboards:
