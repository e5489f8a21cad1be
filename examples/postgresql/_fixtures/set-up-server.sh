#!/bin/bash
# Creates one server of the lab: set-up-server.sh primary|replica OTHER_HOST
role=$1 other=$2 data=/var/lib/postgresql/15/main
cd /
systemctl stop postgresql@15-main
rm -rf /etc/postgresql/15/main "$data"
pg_createcluster --locale C.UTF-8 15 main

# Either server can follow the other, through a slot that has the follower's name.
cat > /etc/postgresql/15/main/conf.d/replication.conf << END
listen_addresses = '*'
shared_buffers = 32MB
max_prepared_transactions = 2
primary_conninfo = 'host=$other user=ops'
primary_slot_name = '${LAB_HOST//-/_}'
wal_retrieve_retry_interval = 1s
END
printf 'host %s all samenet trust\n' all replication >> /etc/postgresql/15/main/pg_hba.conf

if [ "$role" = primary ]; then
  systemctl start postgresql@15-main
  runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 -f /usr/local/lib/shop.sql
else
  rm -r "$data"
  runuser -u postgres -- pg_basebackup -h "$other" -U ops -D "$data" --checkpoint fast --create-slot --slot "${LAB_HOST//-/_}"
  runuser -u postgres -- touch "$data/standby.signal"
fi
