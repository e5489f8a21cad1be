# shellcheck shell=sh disable=SC2154
# Prints the present state, the records and the logs, each below a line "part NAME". Writes nothing. Follows record.sh.

# Reads facts or texts, and keeps those of the files in $wanted.
keep_wanted() {
  { print_lines "$wanted" | tag want; cat; } | awk -F '\t' '$1 == "want" { want[$2] = 1; next } $2 in want'
}

print_logs() {
  journalctl -q -u "$UNIT.service" -p err -n 10 -o short-unix --no-hostname | cut -c 1-2000 | tag severe
  journalctl -q -u "$UNIT.service" -n 200 -o short-unix --no-hostname | cut -c 1-2000 | tag log
  journalctl -q -t sudo -n 1500 -o short-unix --no-hostname | grep COMMAND= | grep -v runbook-changes | cut -c 1-400 | tag sudo
  tail -n 2000 /var/log/dpkg.log | grep -E '^[^ ]+ [^ ]+ (install|upgrade|remove) ' | tail -n 50 | tag installed
  # dnf logs `2026-01-05T10:00:00+0000 SUBDEBUG Upgrade: openssl-libs-1:3.0.7-1.el9.x86_64`, which gets the form of dpkg's lines.
  tail -n 2000 /var/log/dnf.rpm.log |
    sed -nE 's/^([^T]+)T([0-9:]+)[^ ]* [A-Z]+ (Installed|Upgrade|Downgrade|Erase): (.+)-([^-]+-[^-]+)$/\1 \2 \3 \4 <none> \5/p' |
    sed -E 's/ Installed / install /; s/ (Up|Down)grade / upgrade /; s/ Erase / remove /' | tail -n 50 | tag installed
  ps -eo unit:100=,pcpu=,pmem= | awk '{ use[$1] += $2 + $3 } END { for (unit in use) if (use[unit] > 25) print "busy\t" unit }'
  tag history <"$STORE/history"
  tag superseded <"$STORE/superseded"
}

print_survey() {
  records=$(list_records)
  earlier=$(cat "$STORE"/records/*/facts | sed -nE "s/^(config|program|uses|data)$tab//p" | sort -u)
  # The health check runs meanwhile, because it is slow on a sick host.
  now=$({ is_healthy && printf 'run\tHealthy=yes\n'; } | { print_facts "$earlier" </dev/null; cat; })
  # Most facts are the same everywhere, and are sent once.
  parts=$({
    for name in $records; do printf 'part\t%s\n' "$name"; cat "$STORE/records/$name/facts"; done
    print_lines "part${tab}now" "$now"
  } | awk -F '\t' '{ line[NR] = $0 } $1 == "part" { parts++ } $1 ~ /^(file|sysctl|package)$/ { count[$0]++ }
    END { for (at = 1; at <= NR; at++) if (count[line[at]] != parts) print line[at]
          print "part\tshared"; for (text in count) if (count[text] == parts) print text }')
  wanted=$(
    print_lines /etc/hosts /etc/resolv.conf /etc/nsswitch.conf
    print_lines "$parts" | awk -F '\t' '$0 == "part\tshared" { exit } $1 ~ /^(file|config|job)$/ { print $2 }'
    [ -n "$records" ] || print_lines "$now" | grep ^file | sort -t "$tab" -k 7,7rn | head -n 200 | cut -f 2
  )
  print_lines "$parts"
  for name in $records; do
    printf 'part\t%s\n' "$name"
    gzip -dc "$STORE/records/$name/texts.gz" | keep_wanted
  done
  printf 'part\tnow\n'
  print_lines "$now" | keep_wanted | print_texts
  print_logs
  printf 'part\tend\n'
} 2>/dev/null
