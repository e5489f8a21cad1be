// Generates a project whose page runs numbered commands in many shapes of shell code. One of them can be made to fail.
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSeededRandom, shuffle } from '../../../cluster/io/random.ts';
import { scratchFolder } from '../../support/scratch.ts';

/** Each `@` is a command. They run from left to right. */
const shapes = [
  '@\n@',
  '@; @',
  '@ && @',
  '@ | cat',
  '( @; @ )',
  'echo "found: $(@ | wc -l)"',
  'export FOUND="$(@)"',
  'FOUND=$(@; @)',
  'for item in $(@); do @; done',
  'if true; then @; @; fi',
  'inner() { @; @; }\ninner',
  'cat <(@)',
  'cat <<END\n$(@)\nEND',
  '@ &\nwait',
  'test -d / && @ && @',
];

/** The command with the number in the file `failing` prints this and fails. */
export const evidence = 'the-widget-is-jammed';

const program = `#!/bin/sh
echo "$2" >> "$1/calls"
[ "$2" != "$(cat "$1/failing")" ] || { echo ${evidence} >&2; exit 1; }
echo fine
`;

const block = (words, code) => `\`\`\`${words}\n${code}\n\`\`\`\n\n`;

/** Returns the code of a step with every shape, and the number of its commands. */
export function drawCommands(seed) {
  let count = 0;
  const code = shuffle(createSeededRandom(seed), shapes)
    .join('\n')
    .replaceAll('@', () => `act "$NOTES" ${++count}`);
  return { code, count };
}

/** For each way in which a run cannot go on, the first step of a page that meets it. */
export function listTroubles(code) {
  const look = (commands) => block('bash name=look risk=read-only', commands);
  const table = (...rows) =>
    `| If it reports | Then |\n| --- | --- |\n| ${rows.join(' |\n| ')} |\n\n`;
  return {
    'a command fails': look(`${code}\necho ready`) + block('text expect', '...\nready'),
    'an error has the word of a row':
      look('act "$NOTES" "$(cat "$NOTES/failing")"') +
      table(`\`${evidence}\` | Continue`, 'anything else | Done'),
    'a row stops':
      look(`cat "$NOTES/state"`) + table('`state:` | Stop: call the owner', 'anything else | Done'),
    'a tool refuses': look('cat "$NOTES/refusal" >&2; false') + block('text expect', 'ready'),
  };
}

export function writePage(firstStep, notes, facts = '') {
  const parameter = `NOTES: { description: The folder for the calls., example: ${notes}, default: ${notes} }`;
  return `---
title: Page
runbook:
  risk: low
  duration: 1m
  prerequisites: []
  rollback: None.
  refusals: ['refused:']
  parameters:
    ${parameter}
${facts}---

## Steps

${firstStep}${block('bash name=change risk=mutating', 'act "$NOTES" change')}${block('bash name=verify risk=read-only', 'echo fine')}${block('text expect', 'fine')}`;
}

/** Returns a folder in which the commands note their calls. */
export async function openNotes(failing) {
  const folder = await scratchFolder({
    calls: '',
    failing: `${failing}`,
    state: `state: ${evidence}\n`,
    refusal: `refused: ${evidence}\n`,
  });
  const readCalls = () => readFileSync(join(folder, 'calls'), 'utf8').split('\n').slice(0, -1);
  return { folder, readCalls };
}

export function writeScenario(cause) {
  const alert = `{"at":%s,"receiver":"chat","status":"firing","link":"https://sre.example/page/","labels":{"alertname":"Jam"}}`;
  const notify = `[ -z "$RUNBOOK_DRILL" ] || printf '${alert}\\n' "$(date +%s000)" >>"$RUNBOOK_DRILL/notifications.jsonl"`;
  const outcome = block('bash risk=read-only', 'echo mended') + block('text expect', 'mended');
  return `---\ntitle: Jam\nscenario: { fixture: own, alert: Jam }\n---\n\n## Cause\n\n${block('bash risk=mutating', `${notify}\n${cause}`)}## Outcome\n\n${outcome}`;
}

export async function openProject(files) {
  const config = {
    template: [],
    local: true,
    path: ['bin'],
    pages: ['docs'],
    record: 'record.json',
    alerts: {
      rules: ['rules.yml'],
      folder: 'docs',
      url: 'https://sre.example/',
      generator: 'hugo',
    },
    drill: { within: '1s' },
    targets: { here: { policy: 'open' } },
  };
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};\n`,
    'rules.yml': 'groups: [{ rules: [{ alert: Jam, expr: up }] }]',
    'alert.json': '{ "alertname": "Jam" }',
    '_fixtures/own.md': `---\ntitle: Own\nfixture: {}\n---\n\n## Setup\n\n${block('bash risk=read-only', 'true')}`,
    'bin/act': program,
    ...files,
  });
  chmodSync(join(folder, 'bin/act'), 0o755);
  return folder;
}
