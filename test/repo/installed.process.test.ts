// @module-tag full
// The npm package as a stranger gets it: from a packed file and from git, into an empty folder, with an empty home.
import { readFileSync } from 'node:fs';
import { copyFile, cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { expect as browserExpect, chromium } from '@playwright/test';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { chromiumPath } from '../../scripts/processes/chromium-path.ts';
import { paste } from '../site/support/paste.ts';
import { staticHost } from '../site/support/static-host.ts';
import { packRunner } from '../support/pack-runner.ts';
import { scratchFolder } from '../support/scratch.ts';
import { startSshServer } from '../support/ssh-server.ts';
import { guideSteps, workflowCommands } from './guide-steps.ts';

const root = resolve(import.meta.dirname, '../..');

let folder = '';
/** The packed package, absolute. */
let tarball = '';
/** The same for `runbook-runner`, which the guides are about. */
let runnerTarball = '';

/** Without the programs of this checkout. */
const path = (process.env['PATH'] ?? '')
  .split(delimiter)
  .filter((entry) => !entry.startsWith(root))
  .join(delimiter);

/** What npm has downloaded already is used; nothing else of the caller's home is. */
async function environment(home: string) {
  const cache = await execa('npm', ['config', 'get', 'cache']);
  return {
    PATH: path,
    HOME: home,
    NO_COLOR: '1',
    ENGRAM_OPS_HOME: join(home, 'clusters'),
    ENGRAM_TEST_HOSTS: 'namespaces-or-loopback',
    npm_config_cache: cache.stdout,
    npm_config_prefer_offline: 'true',
    npm_config_update_notifier: 'false',
    // Nobody has to allow anything.
    npm_config_strict_allow_scripts: 'true',
  };
}

/** The files of this checkout as they are now, in a repository of their own. */
async function repository(): Promise<string> {
  const clone = join(folder, 'repository');
  const { stdout } = await execa(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    { cwd: root },
  );
  for (const file of new Set(stdout.split('\0').filter((name) => name !== '')))
    await cp(join(root, file), join(clone, file)).catch(onlyIfDeleted);
  const git = (...words: readonly string[]) =>
    execa('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], {
      cwd: clone,
    });
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--message', 'As it is');
  return `git+file://${clone}`;
}

function onlyIfDeleted(error: NodeJS.ErrnoException): void {
  if (error.code !== 'ENOENT') throw error;
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'engram-installed-'));
  const { stdout } = await execa('npm', ['pack', '--silent', '--pack-destination', folder], {
    cwd: root,
  });
  tarball = join(folder, stdout.trim().split('\n').at(-1) ?? '');
  runnerTarball = join(folder, await packRunner(folder));
}, 300_000);

afterAll(() => rm(folder, { recursive: true, force: true }));

const page = `---
title: Elsewhere
runbook: { risk: low, duration: 1m, prerequisites: [], rollback: Nothing to undo. }
---

## Steps

\`\`\`bash
echo '{"n":4}'
\`\`\`

\`\`\`jq expect
.n < 5
\`\`\`
`;

describe.each([
  ['a packed file', async () => tarball],
  ['a git URL', repository],
])('installed from %s', (_, source) => {
  test('it is one small package whose programs work', async () => {
    const there = await scratchFolder({ 'page.md': page });
    const env = await environment(join(there, 'home'));
    const run = async (...words: readonly string[]): Promise<string> => {
      const { stdout } = await execa('npx', ['--no', '--', ...words], {
        cwd: there,
        extendEnv: false,
        env,
      });
      return stdout;
    };
    await execa('npm', ['install', await source()], { cwd: there, extendEnv: false, env });
    const packages = await readdir(join(there, 'node_modules'));
    expect(packages.filter((name) => !name.startsWith('.'))).toEqual(['engram-runbooks']);
    const { stdout: size } = await execa('du', ['-sm', join(there, 'node_modules')]);
    expect(Number.parseInt(size, 10)).toBeLessThan(60);

    expect(await run('runbook', 'run', 'page.md')).toContain('✓ 1 passed');
    expect(await run('runbook', 'explain', 'runbook-format')).toContain('# The runbook format');
    expect(await run('engram', '--version')).toMatch(/^engram \d/);
    await writeFile(join(there, 'engram-ops.env'), 'CLUSTER_NODES=a\n  \nENGRAM_CA_FILE=ca.pem\n');
    const settings = { cwd: there, extendEnv: false, env: { ...env, XDG_CONFIG_HOME: there } };
    const shown = await execa('npx', ['--no', '--', 'engram-ops', 'config', 'show'], settings);
    expect(shown.stdout).toContain('ca.pem');
    onTestFinished(async () => {
      await run('engram-ops', 'cluster', 'down').catch(() => undefined);
    });
    await run('engram-ops', 'cluster', 'up', '--nodes', '3');
    const inPlace = (...words: readonly string[]) =>
      run('engram-ops', 'cluster', 'exec', '--', ...words);
    expect(await inPlace('ssh', 'node-1', 'engram --version')).toMatch(/^engram \d/);
    expect(await run('engram-ops', 'conformance')).toMatch(/^(\d{2,}) of \1 pages have what/m);
    const delay = ['delay', '--from', 'node-1', '--to', 'node-2', '--by', '20ms'];
    expect(await run('engram-ops', 'fault', 'inject', ...delay)).toContain('is active');
    expect(await run('engram-ops', 'fault', 'clear', '--all')).toContain('is cleared');
    expect(await run('engram-ops', 'cluster', 'down')).toContain('Stopped');
  }, 900_000);
});

describe('the guides to targets, fixtures and CI', () => {
  const guide = ['step-through', 'fixtures', 'set-up-ci']
    .map((name) => readFileSync(join(root, `content/guides/${name}.md`), 'utf8'))
    .join('\n');
  const steps = guideSteps(guide);

  test('are true from top to bottom, in a new project', async () => {
    const there = await scratchFolder({
      'package.json': '{ "private": true }\n',
      'logs/app.log': '',
      'logs/app.log.1': '',
      'logs/app.log.2': '',
    });
    await copyFile(runnerTarball, join(there, basename(runnerTarball)));
    const server = await startSshServer();
    onTestFinished(() => server.stop());
    // The guide has a host and a folder of its reader; here is what they are on this machine.
    const ours = (text: string): string =>
      text
        .replaceAll('ssh ops@staging', server.prefix.join(' '))
        .replaceAll('/var/log/app', join(there, 'logs'));
    const follow = (code: string) =>
      execa('bash', ['-euo', 'pipefail', '-c', code], {
        cwd: there,
        reject: false,
        stripFinalNewline: false,
        stdin: 'ignore',
        extendEnv: false,
        env: {
          PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
          HOME: there,
          NO_COLOR: '1',
          GITHUB_STEP_SUMMARY: join(there, 'summary.md'),
          npm_config_offline: 'true',
          npm_config_audit: 'false',
          npm_config_fund: 'false',
          npm_config_update_notifier: 'false',
        },
      });
    const start = await follow('npm install --save-dev ./*.tgz; npx --no runbook init');
    expect([start.exitCode, start.stderr]).toEqual([0, '']);
    for (const step of steps) {
      if (step.kind === 'file') {
        await mkdir(dirname(join(there, step.path)), { recursive: true });
        await writeFile(join(there, step.path), ours(step.text));
        continue;
      }
      const { exitCode, stdout, stderr } = await follow(ours(step.code));
      expect([step.line, exitCode, exitCode === 0 ? '' : stderr]).toEqual([step.line, 0, '']);
      if (step.prints !== undefined) expect(stdout).toMatch(step.prints);
    }
    expect(await readdir(join(there, 'logs/archive'))).toHaveLength(2);
    const workflow = await readFile(join(there, '.github/workflows/runbooks.yml'), 'utf8');
    const commands = workflowCommands(workflow);
    expect(commands.length).toBeGreaterThanOrEqual(3);
    for (const command of commands) {
      const { exitCode, stderr } = await follow(command);
      expect([command, exitCode, stderr]).toEqual([command, 0, '']);
    }
    expect(await readFile(join(there, 'report.xml'), 'utf8')).toContain('<testsuites');
    expect(await readFile(join(there, 'summary.md'), 'utf8')).toContain('| 2 | 12 |');
    const schema = await follow(
      `node -p "require('runbook-runner/schemas/run-report-1.json').type"`,
    );
    expect(schema.stdout).toBe('object\n');
  }, 120_000);
});

test('the guide to the plugin gives a new Starlight project a site that judges pasted output', async () => {
  const guide = readFileSync(join(root, 'content/guides/starlight-plugin.md'), 'utf8');
  const files = [...guide.matchAll(/^```\w+ title="(.*?)"\n(.*?)^```/gms)].map(([, name, text]) => [
    name,
    // As the guide says below that file.
    text.replace('site: { ', 'site: { examples: true, '),
  ]);
  const facts =
    'alerts: [QueueLong], parameters: { HOST: { description: A host., example: a, default: a, label: host } }';
  const table =
    '\n| If it reports | Then |\n| --- | --- |\n| `4` | Continue |\n| anything else | Stop: call us |\n';
  const there = await scratchFolder({
    ...Object.fromEntries(files),
    'package.json': '{ "type": "module" }',
    'src/content/docs/index.mdx': '---\ntitle: Home\n---\n\n[Queue](queue.md)\n',
    'src/content/docs/queue.md':
      page.replace('risk: low', `risk: low, ${facts}`).replace('echo', ': "$HOST"; echo') + table,
    'monitoring/rules.yml':
      'kind: PrometheusRule\nspec: { groups: [{ rules: [{ alert: QueueLong, expr: n > 4, labels: { severity: page } }] }] }',
  });
  const { devDependencies: versions, peerDependencies: peers } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  const env = {
    PATH: path,
    ASTRO_TELEMETRY_DISABLED: '1',
    NODE_ENV: 'production',
  };
  const run = execa({ cwd: there, env });
  await run('npm', [
    'install',
    '--prefer-offline',
    runnerTarball,
    ...Object.keys(peers).map((name) => `${name}@${versions[name]}`),
  ]);
  await run('sh', ['-ec', /^```sh\n(.*?)^```/ms.exec(guide)?.[1] ?? 'false']);

  const expectOnPage = browserExpect.configure({ timeout: 60_000 });
  const host = await staticHost(join(there, 'dist'));
  onTestFinished(host.stop);
  const browser = await chromium.launch({ executablePath: chromiumPath });
  onTestFinished(() => browser.close());
  const reader = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
  await reader.goto(`${host.url}/operations/runbooks/queue-long?host=mq-2`);
  await expectOnPage(reader.locator('.severity, .step .badge, .value-line, samp')).toContainText([
    'page',
    'HOST=mq-2',
    '{"n":4}',
    'test: passed',
  ]);
  await expectOnPage(await paste(reader, 'step-1', '{"n":3}')).toContainText('Stop: call us');
  await reader.goto(`${host.url}/status/`);
  await expectOnPage(reader.locator('main')).toContainText('1 passed');

  const config = join(there, 'astro.config.mjs');
  await writeFile(
    config,
    (await readFile(config, 'utf8')).replace(
      'runbooks()',
      'runbooks({ search: {}, offline: {}, oneFile: {}, contentPolicy: true })',
    ),
  );
  await run('npx', ['--no', 'astro', 'build']);
  await reader.goto(`${host.url}/runbooks.html`);
  await expectOnPage(reader.locator('.value-line')).toHaveText('export HOST=a');
}, 900_000);
