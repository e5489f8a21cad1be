import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, runCli } from './run-cli.ts';

const page = (body: string): string =>
  `---\ntitle: T\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n\n${body}\n`;

test('a negated command fails if its program is missing', async () => {
  const folder = await scratchFolder({
    'page.md': page('```bash\nLC_ALL=C\n! nosuchprogram nginx\n```'),
    'runbook.config.mjs': noTemplate,
  });
  const { exitCode, stdout } = await runCli(folder, ['run', 'page.md', '--json']);
  expect(exitCode).toBe(1);
  expect(stdout).toContain('(command not found) in line 8');
});

test('a sample that is not compared is named although another page has an error', async () => {
  const folder = await scratchFolder({
    'sample.md': page('```bash\necho a\n```\n\n```output\nb\n```'),
    'wrong.md': page('```bash timout=1s\ntrue\n```'),
    'runbook.config.mjs': noTemplate,
  });
  const { stderr } = await runCli(folder, ['run', '.']);
  expect(stderr).toContain('parse/unknown-attribute');
  expect(stderr).toContain('parse/uncompared-sample');
});
