#!/bin/sh
# Makes the harmless changes of a few weeks on a lived-in machine, so that a cause is not the only thing that is new.
#   drift.sh before|after SEED UNIT CONFIG
# Runs as root: 40 changes before the cause, 10 after it. UNIT and CONFIG belong to the system under test.
set -eu
phase=$1 seed=$2 unit=${3%.service}.service config=$4
[ -e /etc/network/site.sh ] || { echo 'drift.sh: this is not a lived-in machine' >&2; exit 2; }
umask 022
units=/etc/systemd/system service=${unit%.service}
read -r host </proc/sys/kernel/hostname
# Half a day from now, so that no job runs during a test.
hour=$(date -d '12 hours' +%-H)

add() {
  file=$1
  shift
  [ -d "${file%/*}" ] || mkdir -p "${file%/*}"
  printf '%s\n' "$@" >>"$file"
}
program() { add "$1" '#!/bin/sh' "$2" && chmod 755 "$1"; }
job() { add "/etc/cron.d/$1" "$((n % 60)) $hour * * * root $2"; }
network() { "$@" && add /etc/network/site.sh "$*"; }
secret() { echo "$seed $n" | sha256sum | cut -c 1-32; }
account() {
  add /etc/passwd "$1:x:$2:$2::/nonexistent:$3"
  add /etc/shadow "$1:!:20000::::::"
  add /etc/group "$1:x:$2:"
  add /etc/gshadow "$1:!::"
}
package() {
  add /var/lib/dpkg/status "Package: $1" 'Status: install ok installed' 'Architecture: all' "Version: $2" \
    'Maintainer: Platform team <platform-team@example.com>' 'Description: tools of this site' ''
  add "/var/lib/dpkg/info/$1.list" /.
  now=$(date '+%F %T')
  add /var/log/dpkg.log "$now install $1:all <none> $2" "$now status installed $1:all $2"
}
# rule NAME SOURCE PORT accept|drop. Adds and saves it without a reload, which could apply or undo a cause.
rule() {
  [ "$4" = drop ] && target=DROP || target=ACCEPT
  match="-s $2 -p tcp -m tcp --dport $3 -j $target"
  # shellcheck disable=SC2086
  if [ -d /etc/nftables.services ]; then
    nft "add rule inet perimeter input ip saddr $2 tcp dport $3 $4" &&
      add "/etc/nftables.services/$1.nft" "ip saddr $2 tcp dport $3 $4"
  elif [ -e /etc/iptables/rules.v4 ]; then
    iptables -A INPUT $match && sed -i "/^[*]filter/,/^COMMIT/s|^COMMIT|-A INPUT $match\n&|" /etc/iptables/rules.v4
  elif [ -e /etc/ufw/before.rules ]; then
    iptables -A ufw-before-input $match &&
      sed -i "/^[*]filter/,/^COMMIT/s|^COMMIT|-A ufw-before-input $match\n&|" /etc/ufw/before.rules
  else
    add /etc/hosts.allow "# $1: $4 $2"
  fi
}

# `n` is a drawn number.
change() {
  case $1 in
    mail) add /etc/msmtprc 'host smtp.example.com' 'user reports' "password $(secret)" && chmod 600 /etc/msmtprc ;;
    telemetry) add /etc/telegraf/telegraf.conf '[[outputs.influxdb_v2]]' 'bucket = "hosts"' "token = \"$(secret)\"" ;;
    tools) package site-tools "2.$((n % 20))-1" ;;
    exporter-rule) rule 70-exporter "192.0.2.$((n % 200 + 1))" 9100 accept ;;
    mirror-name) add /etc/hosts "192.0.2.$((n % 200 + 1)) mirror.example.com" ;;
    scanner) account scanner 861 /usr/sbin/nologin ;;
    apt) add /etc/apt/apt.conf.d/80retries "Acquire::Retries \"$((n % 4 + 2))\";" ;;
    banner) add /etc/issue.net 'For authorized use only.' ;;
    ssh) add /etc/ssh/sshd_config.d/60-forwarding.conf 'X11Forwarding no' ;;
    journal) add /etc/systemd/journald.conf.d/retention.conf '[Journal]' "MaxRetentionSec=$((n % 30 + 14))day" ;;
    time) add /etc/chrony/sources.d/site.sources "server ntp$((n % 4)).example.com iburst" ;;
    syslog) add /etc/rsyslog.d/90-forward.conf "auth.* @@logs$((n % 4)).example.com:514" ;;
    audit) add /etc/audit/rules.d/identity.rules '-w /etc/passwd -p wa -k identity' ;;
    passwords) add /etc/security/pwquality.conf "minlen = $((n % 5 + 12))" ;;
    inventory) job inventory 'dpkg-query -W >/var/backups/packages.txt' ;;
    office-route) network ip route add "172.29.$((n % 250)).0/24" dev backup0 ;;
    unit-docs) add "$units/$unit.d/10-docs.conf" '[Unit]' "Documentation=https://wiki.example.com/$service" ;;
    unit-tags) add "$units/$unit.d/40-tags.conf" '[Service]' "Environment=COST_CENTER=$n" ;;
    ship-logs) add "/etc/filebeat/inputs.d/$service.yml" '- type: journald' "  units: [$unit]" ;;

    unit-logs) add "$units/$unit.d/45-logging.conf" '[Service]' "LogRateLimitBurst=$((n + 20000))" ;;
    unit-stop) add "$units/$unit.d/50-stop.conf" '[Service]' "TimeoutStopSec=$((n % 20 + 35))s" ;;
    config-comment) [ ! -f "$config" ] || add "$config" "# Reviewed for OPS-$n." ;;
    config-copy) [ ! -f "$config" ] || cp -p "$config" "$config.ops-$n" ;;
    status-job) job "$service-report" "systemctl show $unit -p NRestarts >>/var/log/restarts.log" ;;
    log-alias) add /etc/profile.d/aliases.sh "alias logs='journalctl -u $unit'" ;;

    marta) account marta 2101 /bin/bash ;;
    kenji) account kenji 2102 /bin/bash ;;
    builder) account builder 862 /usr/sbin/nologin ;;
    group) add /etc/group auditors:x:2200: && add /etc/gshadow 'auditors:!::' ;;
    sudo) add /etc/sudoers.d/invoicing 'invoicing ALL=(root) NOPASSWD: /usr/bin/systemctl restart invoicing' && chmod 440 "$file" ;;
    limits) add /etc/security/limits.d/invoicing.conf "invoicing soft nofile $((n % 4 * 1024 + 1024))" ;;
    rotation) add /etc/logrotate.d/invoicing '/var/log/invoicing/*.log {' "  rotate $((n % 9 + 2))" '  copytruncate' '}' ;;
    billing) add /etc/invoicing/settings.ini '[export]' "batch_size = $((n % 500 + 1))" ;;
    billing-unit) add "$units/invoicing.service.d/override.conf" '[Service]' "LimitNOFILE=$((n % 4 * 256 + 256))" ;;
    report-unit) add "$units/disk-report.service" '[Service]' Type=oneshot 'ExecStart=/bin/df -h' ;;
    timer)
      add "$units/uptime-report.service" '[Service]' Type=oneshot 'ExecStart=/bin/cat /proc/uptime'
      add "$units/uptime-report.timer" '[Timer]' "OnCalendar=$hour:30" '[Install]' WantedBy=timers.target
      mkdir -p "$units/timers.target.wants" && ln -s "$file" "$units/timers.target.wants/"
      ;;
    mask) ln -s /dev/null "$units/rpcbind.service" ;;
    prune-job) job prune-reports "find /var/tmp -maxdepth 1 -name 'report-*' -mtime +$((n % 30 + 7)) -delete" ;;
    usage-job) job log-usage 'du -s /var/log >>/var/log/usage.log' ;;
    tape-route) network ip route add "172.30.$((n % 250)).0/24" dev backup0 ;;
    blackhole) network ip route add blackhole "198.19.$((n % 250)).0/24" ;;
    neighbour) network ip neighbour add "172.30.255.$((n % 200 + 1))" lladdr 02:00:00:00:01:01 dev backup0 nud permanent ;;
    rsync-rule) rule 75-rsync "192.0.2.$((n % 200 + 1))" 873 accept ;;
    smtp-rule) rule 76-smtp 198.51.100.0/24 25 drop ;;
    ledger-name) add /etc/hosts "192.0.2.$((n % 200 + 1)) ledger.example.com ledger" ;;
    editor) add /etc/vim/vimrc.local "set tabstop=$((n % 3 * 2 + 2))" ;;
    git) add /etc/gitconfig '[pull]' 'rebase = true' ;;
    history) add /etc/profile.d/history.sh "HISTSIZE=$((n + 1000))" ;;
    script) program /usr/local/bin/biggest 'du -x . | sort -n | tail' ;;
    tmpfiles) add /etc/tmpfiles.d/reports.conf 'd /run/reports 0755 root root -' ;;
    share) add /etc/fstab "files.example.com:/archive$((n % 9)) /mnt/archive nfs noauto,ro 0 0" ;;
    pin) add /etc/apt/preferences.d/nginx 'Package: nginx' 'Pin: version 1.22.*' 'Pin-Priority: 900' ;;
    proxy) add /etc/nginx/conf.d/invoicing.conf 'server { listen 8443; location / { proxy_pass http://127.0.0.1:8480; } }' ;;
    snmp) add /etc/snmp/snmpd.conf "sysLocation rack $((n % 40))" ;;

    facts) add /etc/ansible/facts.d/run.fact '[run]' "revision=$n" ;;
    motd) add /etc/motd "The next patch window is CHG-$n." ;;
    signatures) package site-signatures "1.$n" ;;
    telemetry-input) add /etc/telegraf/telegraf.d/units.conf '[[inputs.systemd_units]]' "pattern = \"$unit\"" ;;
    registry-name) add /etc/hosts "192.0.2.$((n % 200 + 1)) registry.example.com" ;;
    agent-rule) rule 80-agent "192.0.2.$((n % 200 + 1))" 10050 accept ;;
    amara) account amara 2103 /bin/bash ;;
    abuse-route) network ip route add blackhole "198.51.100.$((n % 200 + 1))" ;;
    outbox-job) job invoicing-log 'wc -l /var/log/invoicing/service.log >/var/backups/invoicing.count' ;;
    currency) add /etc/invoicing/rates.ini "usd = 1.$n" ;;
    status-script) program "/usr/local/bin/$service-status" "systemctl status $unit" ;;
    mail-alias) add /etc/aliases 'root: platform-team@example.com' ;;
    tmux) add /etc/tmux.conf "set -g history-limit $((n + 2000))" ;;
    pip) add /etc/pip.conf '[global]' "timeout = $((n % 50 + 10))" ;;
    excludes) add /etc/restic/excludes /var/cache /var/tmp ;;
    jump-host) add /etc/ssh/ssh_config.d/archive.conf 'Host archive.example.com' '  Port 2222' ;;
    *) return 2 ;;
  esac
}

# draw SCOPE COUNT CHANGE…: makes so many of the changes. Hosts with the same scope make the same ones.
draw() {
  state=$(echo "$seed $*" | cksum) wanted=$2
  state=${state%% *}
  shift 2
  left=$#
  for name; do
    state=$(((state * 48271 + 1) % 2147483647))
    n=$((state / 64 % 10000))
    if [ $((state % left)) -lt "$wanted" ]; then
      wanted=$((wanted - 1))
      # After the cause, anything on the host may be broken.
      if [ "$phase" = before ]; then change "$name"; else (change "$name") || true; fi
    fi
    left=$((left - 1))
  done
}

case $phase in
  before)
    draw all 5 mail telemetry tools exporter-rule mirror-name
    draw all 8 scanner apt banner ssh journal time syslog audit passwords inventory office-route
    draw all 2 unit-docs unit-tags ship-logs
    draw "$host" 3 unit-logs unit-stop config-comment config-copy status-job log-alias
    draw "$host" 22 marta kenji builder group sudo limits rotation billing billing-unit report-unit timer mask prune-job \
      usage-job tape-route blackhole neighbour rsync-rule smtp-rule ledger-name editor git history script tmpfiles share \
      pin proxy snmp
    systemctl daemon-reload
    ;;
  after)
    # No units here: they would need a reload, which could apply a cause.
    draw all 4 facts motd signatures telemetry-input registry-name agent-rule
    draw "$host" 6 amara abuse-route outbox-job currency status-script mail-alias tmux pip excludes jump-host
    ;;
  *) echo 'usage: drift.sh before|after SEED UNIT CONFIG' >&2 && exit 2 ;;
esac
