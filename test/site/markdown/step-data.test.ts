// Which values a step asks its reader for.
import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { stepData } from '../../../starlight/markdown/step-data.ts';
import { page } from '../../runner/cli/run-cli.ts';
import { block } from '../../support/judge-page.ts';

const facts =
  '  parameters:\n    NODE: { description: A., example: a }\n    KEY: { type: secret, description: K., example: abcd }\n';
const bash = (code: string) => block('bash', code);

test.each([
  [bash('ssh "$NODE" "$KEY" "$HOME"'), [{ name: 'NODE' }]],
  [bash(`ssh "\${NODE:?the node}"`), [{ name: 'NODE' }]],
  [bash('echo "$NODE_BEFORE" NODE'), []],
  [bash('for NODE in a b; do ssh "$NODE"; done'), []],
  [bash('NODE=$(choose)') + bash('ssh "$NODE"'), [{ name: 'NODE', isSetInShell: true }]],
  [bash('cat <<END\nNODE=$NODE\nEND') + bash('ssh "$NODE"'), [{ name: 'NODE' }]],
  [bash('list') + block('text expect', '<$NODE>'), [{ name: 'NODE', isForCheck: true }]],
  [block('bash each=HOST', 'ssh "$HOST"'), [{ name: 'HOST', list: 'HOSTS' }]],
])('the last step of %j needs %j', (body, needs) => {
  const { runbook } = parseRunbook({ path: 'a.md', text: page(body, facts) });
  const last = runbook.sections.at(-1)?.steps.at(-1);
  expect(last && stepData([last], runbook).needs).toEqual(needs);
});
