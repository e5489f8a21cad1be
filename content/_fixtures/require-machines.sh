#!/bin/sh
# For a run with the tag `machines`: fails, and says what to do, unless its hosts will be machines.
[ "${ENGRAM_TEST_HOSTS:-}" != machines ] || exit 0
if [ -n "$RUNBOOK_DRILL" ]; then
  # A drill takes machines by itself, where there are any.
  exec engram-ops cluster prepare >&2
fi
echo "This run needs machines, and the hosts are \`${ENGRAM_TEST_HOSTS:-namespaces}\`: set ENGRAM_TEST_HOSTS=machines" >&2
engram-ops cluster prepare --json | jq -r '.reason // empty | "This system cannot run them yet: \(.)"' >&2
exit 1
