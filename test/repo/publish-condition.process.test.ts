// Which repositories the workflows publish on GitHub Pages, according to GitHub's own evaluator of conditions.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { data, Evaluator, Lexer, Parser } from '@actions/expressions';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { runCli } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';

async function readFirstWorkflow() {
  const folder = await scratchFolder();
  await runCli(folder, ['init', '--site', '--ci', 'github']);
  return readFileSync(join(folder, '.github/workflows/runbooks.yml'), 'utf8');
}

function isPublished(workflow: string, repository: object | undefined, vars: object) {
  const contexts = {
    github: { event_name: 'push', event: { repository } },
    needs: { test: { outputs: { site: 'site-1' } }, verify: { outputs: { built: 'true' } } },
    vars,
  };
  const cancelled = {
    name: 'cancelled',
    minArgs: 0,
    maxArgs: 0,
    call: () => new data.BooleanData(false),
  };
  const { tokens } = new Lexer(parse(workflow).jobs.publish.if).lex();
  const condition = new Parser(tokens, Object.keys(contexts), [cancelled]).parse();
  const values = JSON.parse(JSON.stringify(contexts), data.reviver);
  const functions = new Map([[cancelled.name, cancelled]]);
  return new Evaluator(condition, values, functions).evaluate().coerceString() === 'true';
}

describe.each([
  ['ours', async () => readFileSync('.github/workflows/publish.yml', 'utf8')],
  ['that of `init`', readFirstWorkflow],
])('the workflow: %s', (_, read) => {
  test('publishes a repository that is not public only on request', async () => {
    const workflow = await read();
    const repositories = [
      { visibility: 'public' },
      { visibility: 'private' },
      { visibility: 'internal' },
      undefined,
    ];
    const judge = (vars: object) => repositories.map((each) => isPublished(workflow, each, vars));
    expect(judge({})).toEqual([true, false, false, false]);
    expect(judge({ ALLOW_PUBLIC_RUNBOOKS: 'false' })).toEqual([true, false, false, false]);
    expect(judge({ ALLOW_PUBLIC_RUNBOOKS: 'true' })).toEqual([true, true, true, true]);
  });
});
