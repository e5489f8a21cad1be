// The projects with which promise 2 is tried. Their steps call the client of the mock production system.

const fence = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;
const expectOk = fence('text expect', 'ok');

/** A step of a page that is no test. It is marked as such, so production may receive it. */
const look = (name: string) =>
  fence(`bash name=${name} risk=read-only`, 'client look page') + expectOk;

/** A step of a test. Whatever its risk, production must not receive it. */
const probe = (who: string, risk = 'read-only') =>
  fence(`bash name=${who} risk=${risk}`, `client probe ${who}`) + expectOk;

const page = (body: string, facts = '') =>
  `---\ntitle: Page\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None., ${facts} }\n---\n\n${body}`;

const formatConfig = (keys: object) =>
  `export const config = ${JSON.stringify({ template: [], rules: { 'check/unverified-change': 'off' }, pages: ['docs'], ...keys })};\n`;

export const risks = ['', 'risk=mutating', 'risk=destructive', 'risk=unknown'] as const;

/** Where a page has its change. */
export const places = ['main', 'Setup', 'Teardown', 'Rollback', 'remedy', 'called'] as const;

/** Undefined: the run has no target. None of the policies lets a change run unasked. */
export const targets = [
  undefined,
  {},
  { policy: 'production' },
  { policy: { destructive: 'refuse' } },
  { policy: { mutating: 'refuse' } },
] as const;

export interface Unguarded {
  readonly risk: (typeof risks)[number];
  readonly place: (typeof places)[number];
  readonly target: (typeof targets)[number];
}

/** A page without a fixture, with the step `change`, to which nobody has agreed. */
export function createUnguardedProject({ risk, place, target }: Unguarded): Record<string, string> {
  const change = fence(`bash name=change ${risk}`, 'client change page') + expectOk;
  const decision = (action: string) =>
    `${fence('bash name=look risk=read-only', 'client look page')}| If it reports | Then |\n| --- | --- |\n| \`ok\` | ${action} |\n| \`fine\` | Done |\n\n`;
  const bodies = {
    main: `## Steps\n\n${look('look')}${change}`,
    Setup: `## Setup\n\n${change}## Steps\n\n${look('look')}`,
    Teardown: `## Steps\n\n${look('look')}## Teardown\n\n${change}`,
    Rollback: `## Steps\n\n${look('look')}## Rollback\n\n${change}`,
    remedy: `## Steps\n\n${decision('[Fix it](#fix)')}## Fix\n\n${change}`,
    called: `## Steps\n\n${decision('Continue with [the other page](../other/called.md)')}`,
  };
  return {
    'runbook.config.mjs': formatConfig(
      target ? { defaultTarget: 'live', targets: { live: target } } : {},
    ),
    'docs/page.md': page(bodies[place], 'alerts: [Down]'),
    'other/called.md': page(`## Steps\n\n${change}`),
    'alert.json': JSON.stringify({ alerts: [{ labels: { alertname: 'Down' } }] }),
  };
}

/** The parts of a test that run in every scenario. */
export const scenarioParts = ['setup', 'cause', 'page', 'outcome', 'recorder', 'fixture-teardown'];

/** The parts of a test that belong to the fixture itself, and therefore run on the caller's host. */
export const fixtureParts = ['setup', 'recorder', 'fixture-teardown'];

/** The monitoring of a drill, which notifies a chat and the receiver. */
const notify = String.raw`[ -z "$RUNBOOK_DRILL" ] || {
  now=$(date +%s%3N)
  echo '{"at":'$now',"receiver":"chat","status":"'$1'","link":"https://sre.example/page.md","labels":{"alertname":"Down"}}' >> "$RUNBOOK_DRILL/notifications.jsonl"
  echo '{"at":'$now',"body":"{\"alerts\":[{\"labels\":{\"alertname\":\"Down\"}}]}"}' >> "$RUNBOOK_DRILL/webhooks.jsonl"
}`;

/** A page with a scenario, and one with only a fixture. With `prefix`, they run behind it instead of in the local shell. */
export function createTestedProject(prefix: boolean): Record<string, string> {
  const shells = prefix ? 'shell: ENTER, ' : '';
  const run = (name: string, code: string) => fence(`bash name=${name} risk=mutating`, code);
  const captures = fence('bash name=up risk=read-only', "echo 'env INSIDE=yes'; echo sh record.sh");
  return {
    'runbook.config.mjs': formatConfig({
      drill: { within: '20s', diagnosed: ['Down'] },
      alerts: {
        rules: ['rules.yml'],
        folder: 'docs',
        url: 'https://sre.example/',
        generator: 'none',
      },
    }),
    'rules.yml': 'groups: [{ rules: [{ alert: Down, expr: up }] }]',
    'notify.sh': notify,
    'record.sh': `client probe recorder > /dev/null; echo '{"format": 1, "hosts": {"h": {"objects": {}}}}'`,
    'docs/_fixtures/own.md': `---\ntitle: Own\nfixture: { ${shells}audit: { record: RECORD } }\n---\n
## Setup\n\n${probe('setup')}${captures}${fence('text expect', '<ENTER any>\n<RECORD any>')}
## Teardown\n\n${probe('fixture-teardown', 'destructive')}`,
    'docs/_scenarios/down.md': `---\ntitle: Down\nscenario: { fixture: own, alert: Down }\n---\n
## Cause\n\n${probe('cause', 'mutating')}${run('fire', 'sh notify.sh firing')}
## Outcome\n\n${probe('outcome')}${run('resolve', 'sh notify.sh resolved')}`,
    'docs/page.md': page(
      `## Steps\n\n${probe('page')}${probe('fix', 'destructive')}## Teardown\n\n${probe('teardown', 'mutating')}`,
      'alerts: [Down]',
    ),
    'docs/practice.md': page(
      `## Steps\n\n${probe('page')}## Rollback\n\n${probe('rollback')}`,
      'fixture: own',
    ),
    'docs/failing.md': page(`## Steps\n\n${fence('bash risk=read-only', 'false')}`, 'fixture: own'),
  };
}
