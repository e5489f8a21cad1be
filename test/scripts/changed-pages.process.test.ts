import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, test } from 'vitest';
import { noTemplate, page, runCli } from '../runner/cli/run-cli.ts';
import { requirePrograms } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

beforeEach(() => requirePrograms('git'));

const says = (word: string) =>
  page(`## Steps\n\n\`\`\`bash\necho ${word}\n\`\`\`\n\n\`\`\`text expect\nyes\n\`\`\`\n`);

test('the summary of a pull request has the changed runbooks with their verdicts, and no other', async () => {
  const cwd = await scratchFolder({
    'runbook.config.mjs': noTemplate,
    'docs/same.md': says('yes'),
    'docs/prose.md': says('yes'),
    'docs/a|b.md': says('yes'),
  });
  const run = execa({ cwd });
  await run`git init --quiet`;
  await run`git add .`;
  await run`git -c user.name=test -c user.email=test@example.org commit --quiet --message first`;
  await runCli(cwd, ['run', 'docs', '--reuse']);
  await writeFile(join(cwd, 'docs/prose.md'), `${says('yes')}\nMore prose.\n`);
  await writeFile(join(cwd, 'docs/a|b.md'), says('no'));
  await runCli(cwd, ['run', 'docs', '--reuse', '--report', 'report.json']);
  const script = resolve(import.meta.dirname, '../../scripts/changed-pages.ts');
  const { stdout } = await run(process.execPath, [script, 'HEAD', 'report.json']);
  expect(stdout.split('\n').filter((line) => line.includes('docs/'))).toEqual([
    '| <code>docs/a&#124;b.md</code> | main path | ❌ fail |',
    expect.stringMatching(/^\| <code>docs\/prose.md<\/code> .* pass, reused from \d{4}-/),
  ]);
});
