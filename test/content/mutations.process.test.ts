// Three lies that a page's samples cannot tell, so `runbooks.process.test.ts` has none of their kind: each turns the run red,
// and the message names the line.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { page, runCli } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';

const create = `\`\`\`bash name=create
mkdir node-1 node-2 && echo first >node-1/name && echo second >node-2/name
\`\`\`
`;
const truth = page(`## Steps

${create}
\`\`\`bash name=ask-second
cat node-2/name
\`\`\`

\`\`\`text expect
second
\`\`\`

\`\`\`bash name=wait timeout=20s
sleep 0.3; echo ready
\`\`\`

\`\`\`text expect
ready
\`\`\`
`);

async function run(text: string) {
  const folder = await scratchFolder({
    'page.md': text,
    'runbook.config.mjs': 'export const config = { template: [], local: true };\n',
  });
  return runCli(folder, ['run', join(folder, 'page.md')]);
}

test('the page passes as it is', async () => {
  expect(await run(truth)).toMatchObject({ exitCode: 0 });
});

test.each([
  ['a step removed', create, '', 'name=ask-second'],
  ['a command sent to the wrong node', 'cat node-2/name', 'cat node-1/name', 'second'],
  ['a deadline cut below what is possible', 'timeout=20s', 'timeout=50ms', 'timeout=50ms'],
])('%s turns the run red, and the line is named', async (_, from, to, named) => {
  const text = truth.replace(from, to);
  expect(text).not.toBe(truth);
  const line = text.slice(0, text.lastIndexOf(named)).split('\n').length;
  const { exitCode, stdout } = await run(text);
  expect(stdout).toContain(`page.md:${line}`);
  expect(exitCode).toBe(1);
});
