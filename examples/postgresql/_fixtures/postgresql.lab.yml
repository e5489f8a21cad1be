# The lab has no route out, so its hosts trust each other. A real system has passwords or certificates.
reuse: true

operator:
  packages: [postgresql-client]
  setup: echo 'export PGHOST=db-1,db-2 PGUSER=ops PGDATABASE=shop PGCONNECT_TIMEOUT=10' > /etc/profile.d/postgresql.sh

hosts:
  primary: &server
    names: [db-1]
    packages: [postgresql]
    files: { /usr/local/lib/set-up-server.sh: set-up-server.sh, /usr/local/lib/shop.sql: shop.sql }
    setup: bash -eu /usr/local/lib/set-up-server.sh primary db-2
    service: { unit: postgresql@15-main, ports: [5432], data: /var/lib/postgresql }
  replica:
    <<: *server
    names: [db-2]
    setup: bash -eu /usr/local/lib/set-up-server.sh replica db-1
  pool:
    names: [pool]
    packages: [pgbouncer]
    files: { /etc/pgbouncer/pgbouncer.ini: pgbouncer.ini }
    setup: |
      printf '"%s" ""\n' ops shop > /etc/pgbouncer/userlist.txt
      systemctl restart pgbouncer
    service: { unit: pgbouncer, ports: [6432] }

ready: psql -h pool -p 6432 -XAtc 'SELECT state FROM pg_stat_replication' | grep -x streaming
