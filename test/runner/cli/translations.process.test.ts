// The runner in a site with a base, two locales and pages of its own.
import { expect, test } from 'vitest';
import { runReportSchema } from '../../../runner/index.ts';
import {
  disk,
  docs,
  guestProject,
  queue,
  translatedQueue,
  writeConfig,
} from '../../site/support/guest-project.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from './run-cli.ts';

const [original, translation] = [`${docs}/ops/queue.md`, `${docs}/de/ops/queue.md`];

async function run(args: readonly string[], files: Readonly<Record<string, string>> = {}) {
  return runCli(await scratchFolder({ ...guestProject, ...files }), args);
}

test('links with the base, to untranslated pages and to other applications are not dead', async () => {
  expect((await run(['check', '--strict', docs])).stdout).toContain('no diagnostics');
});

test('dead links into the site are still found', async () => {
  const links = [
    '/handbook/gone/',
    '/handbook/de/ops/gone/',
    '/ops/gone/',
    '/handbook/operations/runbooks/queue-long',
  ];
  const { stdout } = await run(['check', docs], {
    [original]: `${queue}\n${links.map((link) => `[a](${link})`).join('\n')}\n`,
  });
  expect(stdout.match(/(?<=The site has no `)[^`]+/g)).toEqual(links);
});

test('a page at an address of the plugin is a diagnostic, also in MDX and in another language', async () => {
  const { stdout, exitCode } = await run(['check', docs], {
    [`${docs}/de/alerts/index.mdx`]: '---\ntitle: Alarme\n---\n',
  });
  expect(stdout).toMatch(/index\.mdx:1:1.*`\/de\/alerts\/`.*check\/route-clash.*move:/s);
  expect(exitCode).toBe(2);
});

test('two routes cannot be moved to one address', async () => {
  const { stderr } = await run(['check', docs], {
    'runbook.config.mjs': writeConfig({ move: { '/status/': '/alerts/' } }),
  });
  expect(stderr).toContain('an address that the plugin does not use yet');
});

test.for([
  [[docs], [`${docs}/ops/disk.md`, original]],
  [
    [docs, '--target', 'here'],
    [`${docs}/ops/disk.md`, original],
  ],
  [[translation], [original]],
  [[translation, '--target', 'here'], [translation]],
] as const)('run %j follows each procedure in one language', async ([args, files]) => {
  const { stdout, stderr, exitCode } = await run(['run', ...args, '--json']);
  expect(exitCode, stderr).toBe(0);
  expect(runReportSchema.parse(JSON.parse(stdout)).runbooks.map(({ file }) => file)).toEqual(files);
});

const stale = { [translation]: translatedQueue.replace('rm long', 'rm -f long') };

test('an alert finds the original, whatever state the translation is in', async () => {
  const { stdout } = await run(['run', '--alert', 'alert.json', '--target', 'here'], {
    ...stale,
    long: '',
  });
  expect(stdout).toContain('rm long');
  expect(stdout).toContain('https://sre.example/handbook/ops/queue/');
});

test('a translation with another command does not run', async () => {
  expect(await run(['run', translation, '--target', 'here'], stale)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('differs from `drain` of the original'),
  });
});

test('check reports a translated heading that would run the rollback as a step', async () => {
  const withRollback = `${disk}\n## Rollback\n\n\`\`\`bash name=back risk=read-only\ntrue\n\`\`\`\n`;
  const { stdout } = await run(['check', docs], {
    [`${docs}/ops/disk.md`]: withRollback,
    [`${docs}/de/ops/disk.md`]: withRollback.replace('## Rollback', '## Zurück'),
  });
  expect(stdout).toMatch(/`back` of the original.*plan\/translation-differs/);
});

test('a translated Verification says what its row must say', async () => {
  const write = (heading: string) =>
    `${queue.replace('`short` | Continue', `\`short\` | [${heading}](#${heading.toLowerCase()})`)}\n## ${heading}\n\n${disk.split('## Steps')[1]}`;
  const { stdout } = await run(['check', docs], {
    [original]: write('Verification'),
    [translation]: write('Kontrolle'),
  });
  expect(stdout).toContain('write `Continue with` before the link');
});
