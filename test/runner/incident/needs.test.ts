// Which values a step asks its reader for.
import { expect, test } from 'vitest';
import { listNeeds, parseRunbook } from '../../../runner/index.ts';
import { block } from '../../support/judge-page.ts';
import { page } from '../cli/run-cli.ts';

const facts =
  '  parameters:\n    NODE: { description: A., example: a }\n    KEY: { type: secret, description: K., example: abcd }\n';
const bash = (code: string) => block('bash', code);

test.each([
  [bash('ssh "$NODE" "$KEY" "$HOME"'), [{ name: 'NODE' }, { name: 'KEY', isSetInShell: true }]],
  [bash('DATA=/srv') + bash('du "$DATA"'), [{ name: 'DATA', isSetInShell: true }]],
  [bash('jq -n env.NODE'), [{ name: 'NODE' }]],
  [bash(`ssh "\${NODE:-a}"`), [{ name: 'NODE', isOptional: true }]],
  [bash(`ssh "\${NODE:?the node}"`), [{ name: 'NODE' }]],
  [bash('echo "$NODE_BEFORE" NODE'), []],
  [bash('for NODE in a b; do ssh "$NODE"; done'), []],
  [bash('NODE=$(choose)') + bash('ssh "$NODE"'), [{ name: 'NODE', isSetInShell: true }]],
  [bash('cat <<END\nNODE=$NODE\nEND') + bash('ssh "$NODE"'), [{ name: 'NODE' }]],
  [bash('list') + block('text expect', '<$NODE>'), [{ name: 'NODE', isForCheck: true }]],
  [block('bash each=HOST', 'ssh "$HOST"'), [{ name: 'HOST', list: 'HOSTS' }]],
])('the last step of %j needs %j', (body, needs) => {
  const { runbook } = parseRunbook({
    path: 'a.md',
    text: page(bash('echo "$NODE" "$KEY"') + body, facts),
  });
  const last = runbook.sections.at(-1)?.steps.at(-1);
  expect(last && listNeeds([last], runbook)).toEqual(needs);
});
