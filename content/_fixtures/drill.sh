# In a drill, makes `engram-ops cluster up` start the monitoring. The argument is the preferred kind of hosts.
export ENGRAM_TEST_HOSTS=namespaces ENGRAM_TEST_PROFILE=default ENGRAM_TEST_MONITORING=yes
export ENGRAM_TEST_NOTIFICATIONS=$RUNBOOK_DRILL/notifications.jsonl ENGRAM_TEST_SAMPLES=$RUNBOOK_DRILL/data
: >"$ENGRAM_TEST_NOTIFICATIONS"
# Linux shares the CPUs by session, and the nodes of a cluster in namespaces have only one: beside machines, they would
# starve. See "The autogroup feature" in https://man7.org/linux/man-pages/man7/sched.7.html
# Only exit code 1 says that this system has none. `cluster up` reports any other trouble.
if [ "$1" = machines ] && { engram-ops cluster prepare >&2 || [ $? != 1 ]; }; then ENGRAM_TEST_HOSTS=machines; fi
# These rules need hours, so Prometheus gets made-up history.
if [[ $RUNBOOK_ALERT =~ (Slow|Medium)Burn|Snapshot|Disk|Drain|Version|Conflicts ]]; then export ENGRAM_TEST_BACKFILL=yes; fi
