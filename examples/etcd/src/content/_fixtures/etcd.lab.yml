operator:
  packages: [etcd-client, zsh]
  programs: [runbook-changes, runbook-doctor]
  files: { /usr/local/bin: ../../../bin }
  setup: |
    cd /mnt/shared
    issue() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj "/CN=$1" -keyout "$1.key" -out "$1.pem" "${@:2}"; }
    issue ca
    for name in client $LAB_HOSTS_ETCD $LAB_HOSTS_SPARE; do
      issue "$name" -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE -addext "subjectAltName=DNS:$name"
    done
    install -D -o debian -m 600 -t /etc/etcd ca.pem client.*
    cat > /etc/profile.d/etcd.sh <<END
    export ETCDCTL_ENDPOINTS=$(printf 'https://%s:2379\n' $LAB_HOSTS_ETCD | paste -sd,)
    export ETCDCTL_CACERT=/etc/etcd/ca.pem ETCDCTL_CERT=/etc/etcd/client.pem ETCDCTL_KEY=/etc/etcd/client.key
    $(! grep -qw monitoring /etc/hosts || echo export PROMETHEUS_URL=http://monitoring:9090)
    END

hosts:
  etcd: &member
    count: [3, 5]
    livedIn: true
    packages: [etcd-server, etcd-client]
    files: { /etc/default/etcd: etcd.env }
    setup: |
      install -D -o etcd -m 600 -t /etc/etcd /mnt/shared/{ca.pem,"$LAB_HOST".{pem,key}}
      peers=$(for host in $LAB_HOSTS_ETCD; do echo "m-${host%%.*}=https://$host:2380"; done | paste -sd,)
      printf '%s\n' "ETCD_NAME=m-${LAB_HOST%%.*}" "ETCD_INITIAL_CLUSTER=$peers" >> /etc/default/etcd
    service: { unit: etcd, ports: [2379, 2380], data: /var/lib/etcd }
  spare:
    <<: *member
    count: 0
    service: { unit: etcd, start: false }

ready: etcdctl endpoint health && etcd-changes install --data /var/lib/etcd/default

monitoring:
  prometheus: ../../../monitoring/prometheus.yml
  alertmanager: ../../../monitoring/alertmanager.yml
  targets: { etcd: ["etcd:2379"] }
  setup: install -D -o prometheus -m 600 -t /etc/prometheus/etcd /mnt/shared/{ca.pem,client.*}
