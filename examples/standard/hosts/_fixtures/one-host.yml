# The hosts on which the standard pages for hosts are tested. `runbook explain lab-file` has all keys.
reuse: true
operator:
  programs: [runbook-alert, runbook-doctor]
hosts:
  web:
    packages: [nginx, prometheus-node-exporter, conntrack]
    setup: |
      # A small file system of its own, which a test can fill.
      echo 'tmpfs /srv/data tmpfs size=64m,nr_inodes=2000,mode=755 0 0' >> /etc/fstab
      mount --mkdir /srv/data
      # Nine targets, so that one of them is just over a tenth.
      for shop in 1 2 3 4 5 6 7 8 9; do echo 'shop_info 1' > "/var/www/html/shop-$shop.txt"; done
      sed -i 's|^\tlocation / {|\tlocation = /chat { return 200; }\n&|' /etc/nginx/sites-available/default
      collectors=$(printf -- '--collector.%s ' conntrack cpu diskstats filesystem loadavg meminfo systemd vmstat)
      echo "ARGS='--collector.disable-defaults $collectors --collector.systemd.enable-restarts-metrics --collector.systemd.unit-include=nginx.service'" > /etc/default/prometheus-node-exporter
      systemctl restart nginx prometheus-node-exporter
    service: { unit: nginx, ports: [80] }
  monitor:
    names: [monitor]
    packages: [prometheus, prometheus-alertmanager]
    files:
      /etc/prometheus/prometheus.yml: one-host-prometheus.yml
      /etc/prometheus/rules.yml: one-host-rules.yml
      /etc/prometheus/alertmanager.yml: one-host-alertmanager.yml
    setup: |
      echo 'ARGS=--cluster.listen-address=' > /etc/default/prometheus-alertmanager
      echo 'ARGS=--rules.alert.resend-delay=1s' > /etc/default/prometheus
      systemctl restart prometheus-alertmanager prometheus

ready: |
  curl -fsS "$LAB_HOSTS_WEB" > /dev/null &&
  curl -fsS monitor:9090/api/v1/targets | jq -ne 'input.data.activeTargets | length == 12 and all(.health == "up")' &&
  curl -fsS monitor:9093/api/v2/alerts | jq -ne 'input | any(.labels.alertname == "Watchdog")'
