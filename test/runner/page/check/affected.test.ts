// A step that depends on a setting of an earlier one fails when a reader pastes it into a new shell.
import { describe, expect, test } from 'vitest';
import { isAffected } from '../../../../runner/page/check/shell/affected.ts';
import { readCommands } from '../../../../runner/page/check/shell/commands.ts';

const dependsOn = (setting: string, code: string) => isAffected(readCommands(code), setting);

describe('the folder of an earlier step', () => {
  test.each([
    'cat notes',
    'echo done > result',
    'sort < names',
    './restart.sh',
    'bin/restart',
    'echo "$PWD"',
    'git status',
    'docker compose up',
    'find logs -name old',
    'grep error node.log',
    '[ -f ready ]',
    'kubectl apply -f pod.yaml',
    'curl --data @body.json http://db-a/',
  ])('matters to `%s`', (code) => {
    expect(dependsOn('cd', code)).toBe(true);
  });

  test.each([
    'cat /etc/hosts',
    'echo done > /tmp/result',
    'uptime > /dev/null 2>&1',
    'echo node.log',
    'ssh db-a cat node.log',
    'git -C /srv/site status',
    'find /var/log -name old',
    'grep error /var/log/syslog',
    'uptime | grep load',
    '[ -f /run/ready ]',
    'systemctl restart engram',
  ])('does not matter to `%s`', (code) => {
    expect(dependsOn('cd', code)).toBe(false);
  });
});

test.each([
  ['umask', 'touch /tmp/key', 'cat /tmp/key'],
  ['umask', 'echo secret > /tmp/key', 'echo secret > /dev/null'],
  ['set -o noclobber', 'echo new > /tmp/key', 'cat /tmp/key'],
  ['set -o errexit', 'sync; reboot', 'reboot'],
  ['set -o pipefail', 'uptime | wc -l', 'uptime'],
  ['set -o nounset', 'echo "$NODE"', 'echo db-a'],
  ['export KUBECONFIG', 'kubectl get pods', 'echo done'],
])('`%s` matters to `%s`, but not to `%s`', (setting, affected, unaffected) => {
  expect(dependsOn(setting, affected)).toBe(true);
  expect(dependsOn(setting, unaffected)).toBe(false);
});
