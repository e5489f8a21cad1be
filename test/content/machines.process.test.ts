// @module-tag full
// Pages that install something, on whole machines: what they leave is what every other page finds, and schedules go on.
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { createOps, root } from '../ops/support/ops.ts';
import { scratchFolder } from '../support/scratch.ts';

const minutes = 60_000;

/** Files with type, mode and owner, and the people. */
const listing = `find /etc/engram /etc/sudoers.d /etc/systemd/system/engram.service /home/ops /opt/engram \
  /usr/local/bin -printf '%p %y%m %u:%g %l\\n' 2>/dev/null | sort; id ops; id engram 2>&1 || true`;
/** What came with the host, what other releases leave, what a login leaves, a cache, and what lets tests break a node. */
const irrelevant =
  /first-login\.key|engram-[\d.]+\.tar\.gz|SHA256SUMS|releases\/0\.[12]\.0|\.ssh\/[0-9a-f]{40}|ops\/\.cache|faults\.json|\.srl|\/home\/ops d/;

function relevant(text: string): readonly string[] {
  return text.split('\n').filter((line) => !irrelevant.test(line));
}

/** Runs a scenario of planned work, with changes to files below `content`. */
async function runScenario(
  name: string,
  changes: Readonly<Record<string, (text: string) => string>>,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const folder = await scratchFolder();
  for (const part of ['_fixtures', '_scenarios', 'operations'])
    await cp(join(root, 'content', part), join(folder, part), { recursive: true });
  for (const [file, change] of Object.entries(changes))
    await writeFile(join(folder, file), change(await readFile(join(folder, file), 'utf8')));
  const words = ['runner/cli/main.ts', 'run', join(folder, `_scenarios/planned/${name}.md`)];
  const home = {
    ENGRAM_OPS_HOME: join(folder, 'clusters'),
    ENGRAM_TEST_HOSTS: 'machines',
    NO_COLOR: '1',
    ...env,
  };
  const run = await execa({ cwd: root, reject: false, all: true, env: home })(
    process.execPath,
    words,
  );
  expect(run.exitCode, run.all).toBe(0);
}

/** What is on the hosts when the page has run: the operator's and that of node-1. */
async function leftBy(scenario: string): Promise<readonly (readonly string[])[]> {
  const folder = await scratchFolder();
  const step = `## Teardown

\`\`\`bash name=list risk=mutating
engram-ops cluster exec --cluster "$CLUSTER" -- sudo sh -c "$LISTING" > "$LISTED/operator"
engram-ops cluster exec --cluster "$CLUSTER" --node node-1 -- sh -c "$LISTING" > "$LISTED/node"
\`\`\`
`;
  await runScenario(
    scenario,
    {
      '_fixtures/hosts.md': (text) =>
        text
          .replace('--nodes 3', '--names node-1,node-2,node-3')
          .replace('## Teardown\n', () => step),
    },
    { LISTING: listing, LISTED: folder },
  );
  const read = async (name: string) => relevant(await readFile(join(folder, name), 'utf8'));
  return [await read('operator'), await read('node')];
}

/** The same of hosts that begin there. */
async function begunWith(installed: string): Promise<readonly (readonly string[])[]> {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  const kind = ['--hosts', 'machines', '--no-start', '--installed', installed, '--keys', '--tls'];
  await ops.json(['cluster', 'up', ...kind, '--json']);
  const operator = await ops.run(['cluster', 'exec', '--', 'sudo', 'sh', '-c', listing]);
  const node = await ops.run(['cluster', 'exec', '--node', 'node-1', '--', 'sh', '-c', listing]);
  return [relevant(operator.out), relevant(node.out)];
}

describe('on machines', { ...needsMachines, tags: 'full', timeout: 10 * minutes }, () => {
  test('the page about the operator’s host leaves what other pages find', async () => {
    expect(await leftBy('operator-host-set-up')).toEqual(await begunWith('operator'));
  });

  test('the page about a host leaves what other pages find', async () => {
    const [, node] = await leftBy('hosts-installed');
    expect(node).toEqual((await begunWith('all'))[1]);
    expect(
      node
        ?.join()
        .match(/(?<=0\.3\.0\/licenses\/)\S+/g)
        ?.sort(),
    ).toEqual(['LICENSE', 'NODE-LICENSE', 'THIRD-PARTY-NOTICES.md', 'sbom.cdx.json']);
  });

  test('backups come for three nights by the timer and three by cron, and it is seen when they stop', async () => {
    await runScenario('backups-scheduled', {
      'operations/distributed-backup-restore/schedule-and-retention.md': (text) =>
        text.replace('## Rollback\n', () => `${nights}\n## Rollback\n`),
      // The nights end with the timer stopped.
      '_scenarios/planned/backups-scheduled.md': (text) =>
        text.replace('is-active', 'is-enabled').replace('\nactive\n', '\nenabled\n'),
    });
  });
});

/** A night lasts twenty seconds, or a minute for cron, and two backups are kept. */
const nights = `## Nights

\`\`\`bash name=shorten-nights risk=mutating changes="/etc/systemd/system/engram-backup*/"
UNITS=/etc/systemd/system
sudo mkdir $UNITS/engram-backup.timer.d $UNITS/engram-backup.service.d
printf '[Timer]\\nOnCalendar=\\nOnCalendar=*:*:0/20\\nRandomizedDelaySec=0\\nAccuracySec=1s\\n' |
  sudo tee $UNITS/engram-backup.timer.d/short.conf > /dev/null
sed -n 's/--keep-last 7 --older-than 30d/--keep-last 2 --older-than 0d/p' $UNITS/engram-backup.service |
  { printf '[Service]\\nExecStart=\\n'; cat; } | sudo tee $UNITS/engram-backup.service.d/short.conf > /dev/null
sudo systemctl daemon-reload
sudo systemctl restart engram-backup.timer
\`\`\`

\`\`\`bash name=three-by-timer within=4m
journalctl -u engram-backup.service -o cat | grep -c 'is whole'
\`\`\`

\`\`\`text expect
<integer at least 4>
\`\`\`

\`\`\`bash name=keeps-two within=60s
sudo systemctl stop engram-backup.timer
engram-ops ssh "\${NODES%% *}" sudo engram backup list --source "$BACKUPS" --json | jq length
\`\`\`

\`\`\`text expect
2
\`\`\`

\`\`\`bash name=sees-that-it-stopped within=60s exit=5
engram-ops ssh "\${NODES%% *}" sudo engram backup list --source "$BACKUPS" --json | jq -er '
  (now - (map(.timestamp) | max)) as $age | if $age < 25 then "there is a new one" else error("too old") end'
\`\`\`

\`\`\`bash name=by-cron risk=mutating changes="/etc/cron.d/engram-backup"
sudo tee /etc/cron.d/engram-backup > /dev/null <<'END'
PATH=/usr/local/bin:/usr/bin:/bin
* * * * * engram-backup  set -a && . /etc/engram/backup.env && exec flock -n ~/lock engram-ops backup run --destination "$BACKUPS" --keep-last 2 --older-than 0d >> ~/log
END
\`\`\`

\`\`\`bash name=three-by-cron within=5m every=2s
sudo grep -c 'is whole' /var/lib/engram-backup/log
\`\`\`

\`\`\`text expect
<integer at least 3>
\`\`\`
`;
