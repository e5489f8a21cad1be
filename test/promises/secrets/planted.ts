// A project whose steps print secrets that nobody has declared. They are drawn from a seed.
import { createHash } from 'node:crypto';
import { step } from '../../runner/incident/guide/live-pages.ts';
import { firstSeed } from '../../support/seeds.ts';

export const docs = 'src/content/docs';

/** Returns twenty characters that have no form of their own, and are the same for the same seed. */
function draw(purpose: string): string {
  const bytes = createHash('sha256').update(`${firstSeed} ${purpose}`).digest('base64');
  return `q7${bytes.replaceAll(/[^A-Za-z\d]/g, '').slice(0, 18)}`;
}

/** In each line, `#` stands for the secret. */
const printedForms = {
  variable: 'DB_PASSWORD=#',
  abbreviation: 'SMTP_PW=#',
  'connection string': 'Server=db;Uid=app;Pwd=#;',
  pgpass: 'db.example:5432:shop:app:#',
  netrc: 'machine db.example login app password #',
  webhook: 'https://hooks.slack.com/services/T0000AAAA/B0000BBBB/#',
  address: 'postgres://app:#@db/shop',
  header: 'Authorization: Bearer #',
  json: '{"client_secret": "#"}',
  column: ' name | password\n------+----------\n app  | #\n(1 row)',
  'private key': '-----BEGIN PRIVATE KEY-----\n#\n-----END PRIVATE KEY-----',
};

const sources = ['caller', 'config', 'target', 'declared', 'parameter', 'label', 'typed'] as const;
const learned = ['capture', 'loaded', 'computed', 'member'] as const;

/** By where each is planted. */
export const secrets = Object.fromEntries(
  [...sources, ...learned, ...Object.keys(printedForms)].map((name) => [name, draw(name)]),
) as Record<(typeof sources | typeof learned)[number] | keyof typeof printedForms, string>;

/** No masker can know these, so they must be neither committed nor published. */
export const unrecognizable = { output: draw('output'), source: draw('source') };

/** An operator needs these lines. */
export const needed = [
  `${createHash('sha256').update(`${firstSeed}`).digest('hex')}  backup.tar`,
  'cluster_id: 20d652a5-9a23-4956-864c-2c6263893b61',
  '+password_encryption = scram-sha-256',
  'tls_key = /etc/db/node.key',
];

export const callerEnvironment = { DEPLOY_TOKEN: secrets.caller, LICENSE: secrets.declared };
export const parameter = ['--param', `ADMIN_PASS=${secrets.parameter}`];
export const labels = { alertname: 'Leak', host: 'db-a', api_key: secrets.label };

const printed = Object.entries(printedForms).map(([name, line]) => line.replace('#', draw(name)));

const config = {
  template: [],
  pages: [docs],
  record: 'runbook-record.json',
  secrets: ['LICENSE'],
  env: { SMTP_PASS: secrets.config },
  site: { folder: docs },
  docs: 'https://sre.example/',
  alerts: {
    rules: ['rules.yml'],
    folder: docs,
    url: 'https://sre.example/',
    generator: 'starlight',
  },
  drill: { within: '1s' },
  targets: { here: { policy: 'open', env: { SERVICE_PW: secrets.target } } },
};

/** The files that the steps and the config read. A step finds the caller's variables in them too, whether or not it inherits those. */
export const vaultFiles = {
  settings: [unrecognizable.output, ...needed, ...printed, secrets.caller, ''].join('\n'),
  session: `opened ${secrets.capture}\n`,
  'app.env': `QUEUE_SECRET=${secrets.loaded}\n`,
  computed: secrets.computed,
  'user.json': JSON.stringify({ password: secrets.member }),
  'config.json': JSON.stringify(config),
  'alert.json': JSON.stringify(labels),
};

function page(title: string, steps: string, facts = ''): string {
  return `---
title: ${title}
runbook:
  risk: low
  duration: 1m
  prerequisites: []
  rollback: Nothing to undo.
  fixture: own
  parameters:
    ADMIN_PASS: { description: The password., example: sesame42, default: sesame42, pattern: '\\w+' }
    HOST: { description: The host., example: db-a, default: db-a, label: host }
${facts}---

## Steps

${steps}`;
}

/** `vault` is the folder with `vaultFiles`, which is not searched. */
export function listProjectFiles(vault: string): Readonly<Record<string, string>> {
  const variables = `echo "$HOST: $ADMIN_PASS $SMTP_PASS \${SERVICE_PW:-} \${LICENSE:-}"`;
  const printAll = `cat ${vault}/settings; ${variables}`;
  const ready = step('ready risk=read-only', 'echo ready', 'ready');
  const open = step('open risk=read-only', `cat ${vault}/session`, 'opened <SESSION_TOKEN word>');
  const passing = [
    open,
    step('load risk=read-only', `. ${vault}/app.env; echo "queue $QUEUE_SECRET"`, 'queue <word>'),
    step('compute risk=read-only', `pw=$(cat ${vault}/computed); echo "as $pw"`, 'as <word>'),
    step('look risk=read-only', `${printAll}; echo "$SESSION_TOKEN" | base64`),
    '| If it prints | Then |\n| --- | --- |\n| `backup.tar` | Continue |\n| anything else | Stop: call the owner |\n\n',
    step('change risk=mutating', `echo "$SESSION_TOKEN $ADMIN_PASS" >>${vault}/effects`, ''),
    `\`\`\`bash undo\necho "undo $SESSION_TOKEN $ADMIN_PASS" >>${vault}/effects\n\`\`\`\n\n`,
    ready,
  ].join('');
  const notify = (status: string) =>
    `printf '{"at":%s,"receiver":"chat","status":"${status}","link":"https://sre.example/passing/?HOST=db-a","labels":{"alertname":"Leak"}}\\n' "$(date +%s000)" >>"\${RUNBOOK_DRILL:-${vault}}/notifications.jsonl"`;
  const scenario = (name: string, outcome: string) =>
    `---\ntitle: ${name}\nscenario: { fixture: own, alert: Leak, labels: { host: db-a } }\n---\n\n## Cause\n\n${step('cause risk=mutating', notify('firing'), '')}## Outcome\n\n${outcome}`;
  return {
    'runbook.config.mjs': `import { readFileSync } from 'node:fs';
export const config = JSON.parse(readFileSync('${vault}/config.json', 'utf8'));`,
    'rules.yml': 'groups: [{ rules: [{ alert: Leak, expr: up }] }]',
    'src/content/_fixtures/own.md': `---\ntitle: Own\nfixture: {}\n---\n\n## Setup\n\n${ready}## Teardown\n\n${step('down risk=read-only', 'echo down', 'down')}`,
    'src/content/_scenarios/unmended.md': scenario(
      'Unmended',
      step('outcome risk=read-only', printAll, 'mended'),
    ),
    [`${docs}/passing.md`]: page('Passing', passing, '  alerts: [Leak]\n'),
    [`${docs}/plain.md`]: page('Plain', passing),
    [`${docs}/failing.md`]: page(
      'Failing',
      open + step('look risk=read-only', printAll, 'connected'),
    ),
    [`${docs}/member.md`]: page(
      'Member',
      `${step('user risk=read-only', `cat ${vault}/user.json`)}\`\`\`json expect\n{ "password": "other" }\n\`\`\`\n`,
    ),
    [`${docs}/index.md`]: `---\ntitle: Home\n# ${unrecognizable.source}\n---\n\nWelcome.\n`,
    [`${docs}/draft.md`]: page(unrecognizable.source, ready).replace(
      'runbook:',
      'draft: true\nrunbook:',
    ),
  };
}
