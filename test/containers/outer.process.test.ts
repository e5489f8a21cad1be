// @module-tag full
// `runbook-lab container` as an ordinary user, with Debian's Docker and with Podman without root.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { type Engines, startEngines } from './engines.ts';

const timeout = 30 * 60_000;

const labFile = `hosts:
  app:
    packages: [memcached]
    setup: rm -r /var/log/apt; mkdir /var/log/apt
    service: { unit: memcached }
ready: ssh app-1 systemctl is-active memcached`;

describe.for(['docker', 'podman'])(
  'with %s',
  { ...needsMachines, tags: 'full', timeout },
  (engine) => {
    const container = `lab/bin/runbook-lab container --engine ${engine} --base localhost/base --`;
    let engines: Engines | undefined;

    async function run(script: string): Promise<string> {
      const ran = await engines?.run(engine, script);
      expect(ran?.exitCode, ran?.all).toBe(0);
      return ran?.all ?? '';
    }

    beforeAll(async () => {
      engines = await startEngines();
      await run(`${engine} import /opt/base/base.tar localhost/base`);
    }, timeout);
    afterAll(() => engines?.stop());

    test('a fresh clone passes a scenario on machines, and every new file belongs to the user', async () => {
      const scenario = 'content/_scenarios/node-down/masked.md';
      const output = await run(`mkdir clone; cd /source
      git -c safe.directory=/source ls-files -z --cached --others --exclude-standard | tar --null -cT - | tar -xC ~/clone
      cd ~/clone
      ${container} sh -ec 'export ENGRAM_TEST_HOSTS=machines ENGRAM_TEST_REUSE_WHILE=$$
        for words in "up --nodes 1" down list "up --nodes 1" "down --all"; do npm run -s ops -- cluster $words; done'
      ${engine} tag localhost/base node:26-trixie-slim
      mkdir ~/bin; tar -xf /opt/base/base.tar -C ~ ./usr/local
      # The other engine does not answer.
      ln -s /bin/false ~/bin/${engine === 'docker' ? 'podman' : 'docker'}
      PATH=~/bin:~/usr/local/bin:$PATH npm run verify -- --container ${scenario} --report out/report.json`);
      expect(output).toMatch(
        /privileged container.* idle .*privileged container.*0 of 1 selected/s,
      );
      expect(await run('cat clone/out/report.json')).toMatch(/"ISOLATION": "machine"/);
      expect(await run('find clone ! -uid 1000')).toBe('');
    });

    test("a team's lab gets its packages and takes faults, and ends with the container", async () => {
      await run(`umask 077; mkdir 'our lab'; cd 'our lab'; echo '${labFile}' >lab.yml
      /source/${container} sh -ec 'runbook-lab up lab.yml
        for fault in pause kill; do runbook-lab fault inject $fault --host app-1; done
        runbook-lab fault inject partition --sides app-1/operator'`);
      expect(await run('pgrep --count nspawn || true')).toBe('0');
      expect(await run(`${engine} volume ls --quiet 2>/dev/null`)).toBe('runbook-lab-cache');
    });

    test('a saved set-up keeps its data, and what it has removed stays away', async () => {
      const setup = 'rm -r /var/log/apt /usr/bin/jq; mkdir /var/log/apt; touch /srv/kept';
      const file = `{ reuse: true, ready: ssh a-1 true, hosts: { a: { setup: ${setup}, service: { unit: cron, data: /srv } } } }`;
      const output = await run(`mkdir saved; cd saved; echo '${file}' >lab.yml
      /source/${container} sh -ec 'runbook-lab up lab.yml
        runbook-lab shell a -- find /srv /var/log/apt /usr/bin -name jq -o -name "*.log*" -o -name kept'`);
      expect(output.match(/^\/.*/gm)).toEqual(['/srv/kept']);
    });

    test('a command keeps its words, its input and its exit code', async () => {
      const command = `sh -c 'cat; echo "$0"; exit 7' '$HOME; *'`;
      expect(
        await run(
          `mkdir words; cd words; echo in | /source/${container} ${command} 2>/dev/null || echo $?`,
        ),
      ).toBe('in\n$HOME; *\n7');
    });

    test('the node_modules of macOS are replaced inside, and stay as they are outside', async () => {
      const output = await run(`mkdir -p mac/{node_modules/native,own}; cd mac
      echo '{"name": "own", "version": "1.0.0"}' >own/package.json
      echo '{"dependencies": {"own": "file:own"}}' >package.json
      /source/${container} npm install --package-lock-only --offline &>/dev/null
      echo '{"packages": {"node_modules/native": {"os": ["darwin"]}}}' >node_modules/.package-lock.json
      /source/${container} ls node_modules 2>/dev/null; ls node_modules`);
      expect(output).toBe('own\nnative');
    });
  },
);

test('without a container, an ordinary user on Debian 13 enters a cluster in namespaces', {
  ...needsMachines,
  tags: 'full',
  timeout,
}, async ({ onTestFinished }) => {
  const { run, stop } = await startEngines();
  onTestFinished(stop);
  const { all } = await run(
    'none',
    `PATH=/source/ops/bin:$PATH
    engram-ops cluster up --hosts namespaces --nodes 1 >/dev/null
    engram-ops cluster exec -- ssh node-1 sudo hostname`,
  );
  expect(all).toBe('node-1');
});
