operator:
  programs: [runbook-changes, runbook-doctor]
hosts:
  web:
    packages: [nginx]
    service: { unit: nginx, ports: [80] }
  db:
    packages: [postgresql]
    service: { unit: postgresql@15-main, data: /var/lib/postgresql, dataMiB: 128 }
ready: curl -fsS "http://$LAB_HOSTS_WEB" && ssh "$LAB_HOSTS_DB" pg_isready
