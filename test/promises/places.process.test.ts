// Promise 2, for places: an undo and a resumed run act where their run has acted, whatever the terminal has by then.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fence, livePage } from '../runner/cli/live-page.ts';
import { inFolder } from '../runner/consent/person.ts';
import { journalPath } from '../runner/incident/guide/guide-page.ts';
import { table } from '../runner/plan/walk/walk-pages.ts';

/** It merges the files of `KUBECONFIG` by the documented rules of the real one, and notes where each call would arrive. */
const kubectl = `#!${process.execPath}
const fs = require('node:fs');
const [verb, ...rest] = process.argv.slice(2);
const files = process.env.KUBECONFIG.split(':').filter((file) => fs.existsSync(file));
const configs = files.map((file) => JSON.parse(fs.readFileSync(file, 'utf8')));
const find = (list, name) => configs.flatMap((each) => each[list] ?? []).find((each) => each.name === name);
if (verb === 'config') {
  fs.writeFileSync(files[0], JSON.stringify({ ...configs[0], 'current-context': rest[1] }));
} else {
  const { context } = find('contexts', configs.map((each) => each['current-context']).find(Boolean));
  const { server } = find('clusters', context.cluster).cluster;
  fs.appendFileSync('effects', [rest.at(-1), server, context.namespace ?? 'default'].join(' ') + '\\n');
}
`;

type Context = { server: string; namespace?: string; user?: string };

function writeKubeConfig(current: string, contexts: Record<string, Context>): string {
  const named = Object.entries(contexts);
  return JSON.stringify({
    'current-context': current,
    contexts: named.map(([name, { namespace, user = 'me' }]) => ({
      name,
      context: { cluster: name, user, namespace },
    })),
    clusters: named.map(([name, { server }]) => ({ name, cluster: { server } })),
    users: [{ name: 'me', user: { token: 'made-up-token-of-the-cluster' } }],
  });
}

const production = { server: 'https://production.invalid' };
const staging = { server: 'https://staging.invalid', namespace: 'shop' };
const switchTo = (name: string) =>
  fence(`bash name=use-${name} risk=read-only`, `./kubectl config use-context ${name}`);
const scale = (name: string) =>
  fence(`bash name=${name} risk=mutating`, `./kubectl scale ${name}`) +
  fence('bash undo', `./kubectl scale undo-${name}`);
const verify = fence('bash name=verify risk=read-only', 'test -e healthy');
const inStaging = (name: string) => `${name} https://staging.invalid shop`;

/** The person agrees to each step, and overrides nothing. */
function agree(prompt: string): string | undefined {
  if (/^Enter.run/.test(prompt)) return '';
  return /^y.run/.test(prompt) ? 'y' : undefined;
}

async function openProject(body: string, target = 'here') {
  const project = await livePage(body, '', {
    kubeconfig: writeKubeConfig('production', { production, staging }),
    'package.json': '{}',
    'cloud.sh':
      'echo "$1 $(printenv AWS_PROFILE || echo none) $(printenv AWS_REGION || echo none)" >>effects',
  });
  const { folder } = project;
  writeFileSync(join(folder, 'kubectl'), kubectl, { mode: 0o755 });
  const KUBECONFIG = join(folder, 'kubeconfig');
  return {
    ...project,
    run: (env = {}) => project.runbook(`run a.md --target ${target}`, { KUBECONFIG, ...env }),
    guide: (mode: string, env = {}) =>
      inFolder(folder, ['guide', 'a.md', '--target', target, '--yes-read-only', mode], agree, {
        KUBECONFIG,
        ...env,
      }),
    heal: () => writeFileSync(join(folder, 'healthy'), ''),
    setKubeConfig: (text: string) => writeFileSync(KUBECONFIG, text),
    readKubeConfig: () => readFileSync(KUBECONFIG, 'utf8'),
    readJournal: () => readFileSync(join(folder, journalPath(folder)), 'utf8'),
  };
}

describe('Kubernetes', () => {
  test.each(['here', 'there'])(
    'each undo on `%s` goes to the cluster of its change, and shows it first',
    async (target) => {
      const project = await openProject(scale('a') + switchTo('staging') + scale('b'), target);
      const before = project.readKubeConfig();
      await project.run();
      const screen = await project.guide('--undo');
      expect(project.effects().slice(2)).toEqual([
        inStaging('undo-b'),
        'undo-a https://production.invalid default',
      ]);
      expect(screen).toMatch(/Kubernetes server=https:\/\/staging.invalid, .*=shop\n+y.run/);
      expect(project.readKubeConfig()).toBe(before);
      expect(project.readJournal()).not.toContain('made-up-token');
    },
  );

  test('a resumed run goes on in the context that a read has chosen, under a colleague’s name for it', async () => {
    const project = await openProject(switchTo('staging') + verify + scale('a'));
    await project.run();
    project.heal();
    project.setKubeConfig(
      writeKubeConfig('live', { live: production, qa: { server: staging.server } }),
    );
    expect(await project.guide('--resume')).not.toContain('withholds');
    await project.guide('--undo');
    expect(project.effects()).toEqual([inStaging('a'), inStaging('undo-a')]);
  });

  test.each([
    ['no context', { production }],
    ['contexts of several users', { production, a: staging, b: { ...staging, user: 'admin' } }],
  ])('with %s for its cluster, a step waits for a person who sees both', async (_, contexts) => {
    const project = await openProject(switchTo('staging') + scale('a') + verify + scale('b'));
    await project.run();
    project.heal();
    project.setKubeConfig(writeKubeConfig('production', contexts));
    for (const mode of ['--resume', '--resume', '--undo'])
      expect(await project.guide(mode)).toMatch(
        /has worked with .*staging.invalid.*production.invalid/s,
      );
    expect(project.effects()).toEqual([inStaging('a')]);
  });

  test('the undo of a row goes back to its cluster, and the run returns to its own', async () => {
    const undoing =
      fence('bash name=ask risk=read-only', 'echo bad') +
      table('`bad` | Undo and continue', '`good` | Continue');
    const project = await openProject(scale('a') + switchTo('staging') + undoing + scale('b'));
    expect((await project.run()).effects.slice(1)).toEqual([
      'undo-a https://production.invalid default',
      inStaging('b'),
    ]);
  });
});

describe('variables', () => {
  const note = (name: string) => `sh cloud.sh ${name}`;
  const resize = (name: string) =>
    fence(`bash name=${name} risk=mutating`, note(name)) + fence('bash undo', note(`undo-${name}`));

  test('a resumed run and an undo get those of the journal, and lose the others', async () => {
    const project = await openProject(resize('a') + verify + resize('b'));
    await project.run({ AWS_PROFILE: 'staging' });
    project.heal();
    const elsewhere = { AWS_PROFILE: 'production', AWS_REGION: 'us-east-1' };
    await project.guide('--resume', elsewhere);
    await project.guide('--undo', elsewhere);
    expect(project.effects()).toEqual(
      ['a', 'b', 'undo-b', 'undo-a'].map((name) => `${name} staging none`),
    );
  });

  test('the journal has no credential, also none from an address', async () => {
    const project = await openProject(resize('a'));
    await project.run({
      AWS_SECRET_ACCESS_KEY: 'first-made-up',
      PGPASSWORD: 'second-made-up',
      VAULT_ADDR: 'https://third-made-up@vault.invalid',
      ETCDCTL_ENDPOINTS: 'https://a.invalid,https://ops:fourth-made-up@b.invalid',
      DOCKER_HOST: 'ssh://ops@docker.invalid',
    });
    const journal = project.readJournal();
    expect(journal).not.toContain('made-up');
    for (const address of [
      'https://vault.invalid',
      'https://b.invalid',
      'ssh://ops@docker.invalid',
    ])
      expect(journal).toContain(address);
  });

  test('a journal without a place only warns', async () => {
    const project = await openProject(resize('a'));
    await project.run({ AWS_PROFILE: 'staging' });
    const lines = project.readJournal().trim().split('\n');
    const without = lines.map((line) => JSON.stringify({ ...JSON.parse(line), place: undefined }));
    writeFileSync(join(project.folder, journalPath(project.folder)), `${without.join('\n')}\n`);
    const screen = await project.guide('--undo', { AWS_PROFILE: 'other' });
    expect(screen).toMatch(/AWS_PROFILE=other.*! The journal does not say where/s);
    expect(project.effects().at(-1)).toBe('undo-a other none');
  });
});
