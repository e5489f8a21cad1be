// Finds out what loads the rules of a host at boot. Only reads.

import * as shlex from 'shlex';
import type { Block } from '../../../../host/index.ts';
import { linesOf, readSections, sectionScript } from '../../../../host/index.ts';
import { Failure } from '../../../cli/failure.ts';
import { type Host, requireSuccess, runOnHost } from '../../../client/host-file.ts';
import type { FirewallSurvey } from './plan.ts';

const managers = 'firewalld shorewall ferm firehol csf arno-iptables-firewall pve-firewall';
const scriptFolders = '/usr/local/bin /usr/local/sbin';
const limitSeconds = 30;

/** Each prints the path of the file, and then its text. */
const savedRules = {
  nft: String.raw`systemctl -q is-enabled nftables 2>/dev/null || exit 0
file=$(systemctl show nftables -p ExecStart | sed -n 's/.* -f \([^ ]*\).*/\1/p')
show() {
  [ -f "$1" ] && [ "$2" -lt 8 ] || return 0
  cat "$1"; echo
  for part in $(sed -n 's/^[[:space:]]*include[[:space:]]*"\([^"]*\)".*/\1/p' "$1"); do show "$part" $(($2 + 1)); done
}
echo "$file"; cd /etc; show "$file" 0`,
  iptables: `show() { systemctl -q is-enabled "$1" 2>/dev/null && [ -f "$2" ] && echo "$2" && cat "$2"; }
show netfilter-persistent /etc/iptables/rules.v4 || show iptables /etc/sysconfig/iptables || true`,
};

export async function surveyHost(
  host: Host,
  { tool, table }: Block,
): Promise<Omit<FirewallSurvey, 'nftables' | 'iptables'>> {
  const search =
    tool === 'nft'
      ? `--exclude='nftables.conf*' -wF ${shlex.quote(`table ${table}`)} /etc`
      : `-E '^[^#]*iptables(-restore| .*-[AIP] )' /etc/network /etc/systemd/system /etc/rc.local /etc/cron.d`;
  const commands = {
    managers: `set -- ${managers}; for state in $(systemctl is-active "$@"); do [ "$state" != active ] || echo "$1"; shift; done`,
    saved: savedRules[tool],
    mentions: `grep -rlsI ${search} ${scriptFolders}; true`,
    program: 'command -v iptables; true',
  };
  const ran = await runOnHost(host, 'sudo -n sh -s', sectionScript(commands, limitSeconds));
  const sections = readSections(requireSuccess(host, ran, 'read the saved firewall rules'));
  if (Object.keys(commands).some((name) => sections.get(name)?.code !== 0))
    throw new Failure('could-not', `Could not find out what loads the rules of ${host.node}`, {
      hint: 'add the exception with the tool that manages its firewall',
    });
  const [file = '', ...saved] = linesOf(sections, 'saved');
  return {
    manager: linesOf(sections, 'managers')[0],
    mention: linesOf(sections, 'mentions')[0],
    hasIptables: linesOf(sections, 'program').length > 0,
    file,
    saved: saved.filter((line) => !/^\s*#/.test(line)).join('\n'),
  };
}
