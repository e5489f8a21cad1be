// A team's own program: it runs `a.md` through the library, on the target of the config that its argument names, if any.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseRunbook, planRuns, runRunbooks } from '../../runner/public-api.ts';

const [name] = process.argv.slice(2);
const { config } = await import(resolve('runbook.config.mjs'));
const { shell = [], env = {}, policy } = config.targets[name ?? ''] ?? {};
const { runbook } = parseRunbook({ path: 'a.md', text: readFileSync('a.md') });
const target = name === undefined ? undefined : { name, prefix: shell, env, policy };
const { plans } = planRuns(runbook, undefined, target ? { target, isLive: true } : {});
const options = {
  env: process.env as Record<string, string>,
  signal: new AbortController().signal,
  environment: {},
  // It agrees to each step, as `--confirm` does.
  gate: async () => undefined,
};
for await (const event of runRunbooks(plans, options))
  if (event.kind === 'runbook-finished')
    process.stdout.write(`${event.report.outcome} ${event.report.reason}\n`);
