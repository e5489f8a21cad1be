// The example's commands, with members whose names say how they answer.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';

const programs = {
  ssh: `case $* in *masked*) echo LoadState=masked ;; *down*) echo ActiveState=failed ;; *) echo ActiveState=active ;; esac`,
  etcdctl: `case $ETCDCTL_ENDPOINTS in *//up*) echo '"ClusterID" : 1' ;; *//alone*) echo '"ClusterID" : 2' ;; *) exit 1 ;; esac`,
  curl: `case $* in
    *//up* | *//alone*) printf 'etcd_server_%s_leader 1\\n' is has ;;
    *//cut*) echo etcd_server_has_leader 0 ;;
    *//watching*) echo '{"data": {"result": [{"metric": {"host": "up2"}, "value": [1, "0"]}]}}' ;;
    *) exit 7 ;; esac`,
};

async function runCommand(line: string, members: string, prometheus = '') {
  const folder = await scratchFolder();
  for (const [name, code] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  const env = {
    PATH: `${folder}:${process.env['PATH']}`,
    ETCDCTL_ENDPOINTS: members.replaceAll(/\w+/g, 'https://$&.invalid:2379').replaceAll(' ', ','),
    ...{ ETCDCTL_CACERT: folder, ETCDCTL_CERT: folder, ETCDCTL_KEY: folder },
    PROMETHEUS_URL: prometheus && `http://${prometheus}.invalid`,
  };
  return await execa('bash', `examples/etcd/bin/${line}`.split(' '), {
    env,
    reject: false,
    all: true,
  });
}

// A deaf member runs, and does not answer the operator.
test.for([
  ['up1 up2 up3', 'would restart'],
  ['up1 up2 down3', 'refused: the majority'],
  ['up1 up2 cut3', 'refused: the majority'],
  ['up1 up2 up3 up4 down5', 'would restart'],
  ['up1 up2 up3 down4 down5', 'refused: the majority'],
  ['down1 down2 down3', 'would restart'],
  ['cut1 cut2 down3', 'would restart'],
  ['deaf1 up2 down3', 'refused: the majority'],
  ['deaf1 deaf2 down3', 'refused: the majority'],
  ['deaf1 deaf2 deaf3', 'would restart'],
  ['masked1 up2 up3', 'refused: somebody has masked'],
] as const)('for the first of %s, a restart says: %s', async ([members, answer]) => {
  const { all } = await runCommand(
    `etcd-restart ${members.split(' ')[0]}.invalid --dry-run`,
    members,
  );
  expect(all).toContain(answer);
});

test.for([
  ['up1 up2 up3', '', 'The condition is over', 0],
  ['up1 up2 cut3', '', 'only one is not serving: cut3', 1],
  ['cut1 down2 down3', '', 'Still wrong: 4 symptoms', 1],
  ['up1 up2 alone3', '', 'different clusters', 1],
  ['up1 up2 up3', 'watching', 'Prometheus cannot scrape up2', 1],
  ['up1 up2 up3', 'silent', 'Could not measure', 3],
] as const)(
  'the check of %s with Prometheus "%s" says: %s',
  async ([members, prometheus, answer, exitCode]) => {
    expect(await runCommand('etcd-check', members, prometheus)).toMatchObject({
      exitCode,
      stdout: expect.stringContaining(answer),
    });
  },
);
