#!/bin/sh
# Prints the option of `cluster up` for lived-in hosts, unless the scenario asks for bare ones. Only machines can be.
[ "${LIVED_IN:-yes}" = no ] || [ "${ENGRAM_TEST_HOSTS:-}" != machines ] || echo "--lived-in${FIREWALL:+=$FIREWALL}"
