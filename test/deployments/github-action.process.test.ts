// The composite action, step by step as a job of GitHub runs it.
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import manifest from '../../package.json' with { type: 'json' };
import { page } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';

const folder = resolve(import.meta.dirname, '../../deployments/github-action');

interface Action {
  readonly runs: {
    readonly steps: readonly { readonly run?: string; readonly env?: Record<string, string> }[];
  };
}

const { runs } = parse(await readFile(join(folder, 'action.yml'), 'utf8')) as Action;

async function runAction(cwd: string, input: string) {
  const output = join(cwd, 'output');
  const summary = join(cwd, 'summary');
  let last: { readonly exitCode?: number | undefined; readonly stdout: string } = { stdout: '' };
  for (const { run, env = {} } of runs.steps) {
    if (run === undefined) continue;
    const given = Object.entries(env).map(([name, value]) => [
      name,
      value.replace(/\$\{\{ inputs\.arguments \}\}/, () => input),
    ]);
    last = await execa('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', run], {
      cwd,
      reject: false,
      env: {
        ...Object.fromEntries(given),
        GITHUB_ACTION_PATH: folder,
        GITHUB_WORKSPACE: cwd,
        GITHUB_OUTPUT: output,
        GITHUB_STEP_SUMMARY: summary,
        RUNNER_TEMP: cwd,
      },
    });
    if (last.exitCode !== 0) break;
  }
  const written = /^report=(.*)$/m.exec(await readFile(output, 'utf8'))?.[1] ?? '';
  return {
    ...last,
    report: JSON.parse(await readFile(written, 'utf8')),
    summary: await readFile(summary, 'utf8'),
  };
}

test('the action first installs the Node that the runner needs', () => {
  expect(runs.steps[0]).toMatchObject({
    uses: expect.stringMatching(/^actions\/setup-node@/),
    with: { 'node-version': Number(manifest.engines.node.replace('>=', '')) },
  });
});

test('the action annotates the line that is no longer true, and passes on the report', async () => {
  const steps = '## Steps\n\n```bash name=greet\necho "$WHOM"\n```\n\n```text expect\nyou\n```\n';
  const cwd = await scratchFolder({
    'docs/a page.md': page(steps, '  parameters: { WHOM: { description: Who., example: you } }\n'),
  });
  const wrong = await runAction(cwd, '"docs/a page.md" --param "WHOM=me too"');
  expect(wrong.exitCode).toBe(1);
  expect(wrong.stdout).toMatch(/^::error file=docs\/a page\.md,line=\d+/m);
  expect(wrong.summary).toContain('greet');
  expect(wrong.report).toMatchObject({ outcome: 'fail' });

  const right = await runAction(cwd, 'docs --param WHOM=you');
  expect([right.exitCode, right.report.outcome]).toEqual([0, 'pass']);
});
