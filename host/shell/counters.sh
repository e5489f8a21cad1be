# shellcheck shell=sh disable=SC2016,SC2086,SC2154
# Measures for one second what each unit uses, and reads the kernel's tables. Writes nothing. Follows load_unit.

# Prints the lines of the files that have counters, each after the name of its file.
sample_counters() {
  expand '/proc/[0-9]*/cgroup' '/proc/[0-9]*/io' "${GROUP:-/none}/*.pressure"
  grep -sHE '^(0::|[0-9]+:name=systemd:|(read|write)_bytes|usage_usec|throttled_usec|some |Tcp: )|^ *[^ ]+: *[0-9]+ +[0-9]+ |^[0-9.]+ [0-9.]+$' \
    /proc/uptime /proc/net/dev /proc/net/snmp $cpu_files $matches
  ss -HOtnie
}

# list_groups FILE prints the path of this file in the control group of each unit. Those are found at any depth, because
# kubelet nests them. A group outside any unit counts by itself.
list_groups() {
  find "$CGROUPS" -mindepth 1 -type d '(' -name '*.service' -o -name '*.scope' -o -links 2 ')' -prune -printf "%p/$1\n"
}

sample_twice() {
  cpu_files=$(list_groups cpu.stat)
  sample_counters
  print_lines @again
  sleep 1
  sample_counters
} 2>/dev/null

read_gauges() {
  memory_files=''
  for file in $(list_groups memory.stat); do [ ! -f "$file" ] || memory_files=$memory_files$file$newline; done
  # Processes share memory, so their resident sizes must not be added up. Without the controller, each gets its share.
  [ -n "$memory_files" ] || { expand '/proc/[0-9]*/cgroup' '/proc/[0-9]*/smaps_rollup'; memory_files=$matches; }
  expand '/sys/class/net/*/carrier_changes'
  grep -sHE '^(0::|[0-9]+:name=systemd:)|^(anon|shmem|Pss:|Mem(Total|Available):|TracerPid:)[[:space:]]|^([-0-9[:space:]]+|max)$' $memory_files $matches \
    /proc/meminfo "/proc/$PID/status" /proc/sys/net/netfilter/nf_conntrack_count /proc/sys/net/netfilter/nf_conntrack_max \
    /proc/sysvipc/sem /proc/sysvipc/shm /proc/sysvipc/msg /proc/sys/kernel/sem /proc/sys/kernel/shmmni /proc/sys/kernel/msgmni \
    /proc/sys/fs/file-nr /proc/sys/net/ipv4/ip_local_port_range "$GROUP/pids.current" "$GROUP/pids.max" "$GROUP/memory.current" "$GROUP/memory.max"
} 2>/dev/null

# Reports by how much each counter has grown in a second.
report_counters() { report counters 0 "$(sample_twice | sum_readings)"; }

# Reports the memory of each unit, and the values and limits of the tables.
report_gauges() { report gauges 0 "$(read_gauges | sum_readings)"; }

sum_readings() {
  awk -v own="${GROUP:-/none}/" -v OFS='\t' "$name_unit"'
    function add(name, amount) { if (again) after[name] += amount; else before[name] += amount }
    $0 == "@again" { again = 1; next }
    /^[A-Z]/ {
      unit = match($0, /cgroup:[^ ]+/) ? name_unit(substr($0, RSTART, RLENGTH)) : ""
      if (unit != "" && match($0, /bytes_sent:[0-9]+/)) add("uploaded:" unit, substr($0, RSTART + 11, RLENGTH - 11))
      next
    }
    # The name of a control group may have a colon.
    match($0, /\/(cpu[.]stat|memory[.]stat):/) || match($0, /\/[^\/:]*:/) {
      folder = substr($0, 1, RSTART - 1); file = substr($0, RSTART + 1, RLENGTH - 2); $0 = substr($0, RSTART + RLENGTH)
    }
    folder == "/proc/sysvipc" { entries[file]++; next }
    file == "uptime" { add("time", $1); next }
    file == "cgroup" { sub(/^[^:]*:[^:]*:/, ""); if ($0 != "/") units[folder] = name_unit($0); next }
    file == "io" { add(($1 == "read_bytes:" ? "read:" : "disk:") units[folder], $2); next }
    file == "cpu.stat" && $1 == "usage_usec" { add("cpu:" name_unit(folder), $2); has_cpu = 1; next }
    file == "cpu.stat" { if (folder "/" == own) add("own:throttled", $2); next }
    sub(/[.]pressure$/, "", file) { sub(/.*total=/, ""); add("own:" file, $0); next }
    file == "dev" { sub(/:/, " "); add("sent:" $1, $10); next }
    file == "snmp" { if ($1 == "Tcp:" && $2 ~ /^[0-9]/) add("tcp:OutSegs", $12); next }
    file == "memory.stat" { memory[name_unit(folder)] += $2; next }
    file == "smaps_rollup" { memory[units[folder]] += $2 * 1024; next }
    file == "meminfo" || file == "status" { printf "gauge\t%s\t%.0f\n", substr($1, 1, length($1) - 1), $2 * (file == "status" ? 1 : 1024); next }
    file == "carrier_changes" { sub(/.*\//, "", folder); print "gauge", "carrier:" folder, $1; next }
    { print "gauge", file, $0 }
    END {
      for (name in after) if (name in before && after[name] > before[name]) printf "growth\t%s\t%.2f\n", name, after[name] - before[name]
      for (table in entries) print "gauge", "used:" table, entries[table]
      for (unit in memory) printf "memory\t%s\t%.0f\n", unit, memory[unit]
      if (again && !has_cpu) print "unmeasured", "cpu"
    }'
}
