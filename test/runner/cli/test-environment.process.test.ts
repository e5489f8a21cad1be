// What a test gets of its caller: the variables that programs need to work, and those that its project names.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { needsPrograms } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { fence } from './live-page.ts';
import { cliEnvironment, page, readIfThere, runCli } from './run-cli.ts';

interface Project {
  readonly config?: object;
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: (folder: string) => Readonly<Record<string, string>>;
}

/** Returns what the code prints in a test whose caller has the home folder `home`. */
async function runInTest(code: string, { config = {}, files = {}, env }: Project = {}) {
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify({ template: [], rules: { 'check/read-only-change': 'off' }, ...config })};`,
    '_fixtures/own.md': `---\ntitle: Own\nfixture: { requires: { REQUIRED: Set it. } }\n---\n\n## Setup\n\n${fence('bash', 'true')}`,
    'a.md': page(fence('bash risk=read-only', `{\n${code}\n} > printed`), '  fixture: own\n'),
    ...files,
  });
  for (const file of Object.keys(files)) chmodSync(join(folder, file), 0o700);
  const caller = { HOME: join(folder, 'home'), REQUIRED: 'yes', ...env?.(folder) };
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'a.md'], caller);
  expect(exitCode, stdout + stderr).toBe(0);
  return { folder, printed: readIfThere(join(folder, 'printed')) ?? '' };
}

test('a test gets proxies, certificates, the settings of labs and what its project names', async () => {
  const passed = ['HTTPS_PROXY', 'no_proxy', 'SSL_CERT_FILE', 'LC_PAPER', 'RUNBOOK_LAB_HOME'];
  const named = ['PASSED', 'OWN_ONE', 'SECRET', 'INPUT', 'REQUIRED'];
  const others = ['PGHOST', 'OWNER', 'RUNBOOK_OTHER', 'XDG_RUNTIME_DIR'];
  const { printed } = await runInTest('env | grep =given-value | cut -d = -f 1', {
    config: {
      passEnv: ['PASSED', 'OWN_*'],
      secrets: ['SECRET'],
      inputs: { env: ['INPUT'] },
      env: { SET: 'given-value' },
    },
    env: () =>
      Object.fromEntries([...passed, ...named, ...others].map((name) => [name, 'given-value'])),
  });
  expect(printed.trim().split('\n').toSorted()).toEqual([...passed, ...named, 'SET'].toSorted());
});

test(
  "Java, which ignores `HOME`, gets the test's home folder too",
  needsPrograms('java'),
  async () => {
    const { printed } = await runInTest(
      `echo "$HOME"; java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *user.home = //p'`,
    );
    const [home, ofJava] = printed.split('\n');
    expect(ofJava).toBe(home);
  },
);

test("a test has its own home folder, but the caller's caches and version managers", async () => {
  const { folder, printed } = await runInTest('ls -A ~; echo "$XDG_CACHE_HOME"; tool', {
    files: {
      'home/.pgpass': '',
      'home/.tool-versions': '1.2',
      'home/.asdf/shims/tool': '#!/bin/sh\ncat "$ASDF_DATA_DIR/$(cat ~/.tool-versions)"',
      'home/.asdf/1.2': 'the tool',
    },
    env: (root) => ({ PATH: `${root}/home/.asdf/shims:${cliEnvironment['PATH']}` }),
  });
  expect(printed).toBe(`.tool-versions\n${folder}/home/.cache\nthe tool`);
});

test("a config that names `HOME` gives a test the caller's", async () => {
  const { folder, printed } = await runInTest('echo ~', { config: { passEnv: ['HOME'] } });
  expect(printed).toBe(`${folder}/home\n`);
});

test('a test gets only the context of the kubeconfig that is named for it', async () => {
  const formatEntries = (name: string) => `
contexts: [{ name: ${name}, context: { cluster: ${name}-cluster, user: ${name}-user } }]
clusters: [{ name: ${name}-cluster, cluster: { certificate-authority: ca.pem } }]
users: [{ name: ${name}-user, user: { token: ${name}-token } }]`;
  const { folder, printed } = await runInTest('cat "$KUBECONFIG"', {
    files: { live: `current-context: live${formatEntries('live')}`, kind: formatEntries('kind') },
    env: (root) => ({ KUBECONFIG: `${root}/live:${root}/kind`, RUNBOOK_KUBE_CONTEXT: 'kind' }),
  });
  expect(parse(printed)).toEqual({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'kind',
    ...parse(formatEntries('kind').replace('ca.pem', `${folder}/ca.pem`)),
  });
});

// `ssh -G` prints its settings, and connects to nothing.
test(
  "OpenSSH takes the test's settings and keys, not the account's",
  needsPrograms('ssh'),
  async () => {
    const { printed } = await runInTest(String.raw`mkdir -m 700 ~/.ssh && touch ~/.ssh/id_ed25519
(umask 077; printf 'Host box.invalid\nPort 2222\n' > ~/.ssh/config)
ssh -TG box.invalid | grep -E '^(port|identityfile|userknownhostsfile) ' | sed "s,$HOME,HOME,"`);
    expect(printed.trim().split('\n').toSorted()).toEqual([
      'identityfile HOME/.ssh/id_ed25519',
      'identityfile none',
      'port 2222',
      'userknownhostsfile HOME/.ssh/known_hosts',
    ]);
  },
);

test('a stand-in for `ssh` gets its arguments as the page wrote them', async () => {
  const { printed } = await runInTest('ssh box.invalid uptime', {
    config: { path: ['bin'] },
    files: { 'bin/ssh': '#!/bin/sh\necho "$@"' },
  });
  expect(printed).toBe('box.invalid uptime\n');
});
