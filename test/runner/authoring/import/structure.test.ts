// The structure of a page decides which of its blocks run, and what their output must be. Its sentences decide nothing.
import { expect, test } from 'vitest';
import { fromMarkdown } from '../../../../runner/authoring/import/from-markdown.ts';
import { parseRunbook } from '../../../../runner/index.ts';
import { allSteps } from '../../../../runner/model/outline.ts';

const block = (content: string, info = 'sh') => `\n\n~~~${info}\n${content}\n~~~\n\n`;

/** `commands` are those that a run would execute. */
function importPage(source: string, name = 'page') {
  const { text, notes } = fromMarkdown(name === alert ? `## Meaning\n\n${source}` : source, name);
  const { runbook, diagnostics } = parseRunbook({ path: 'page.md', text });
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  const steps = allSteps(runbook);
  const commands = steps
    .filter(({ skipReason, isByHand }) => skipReason === undefined && !isByHand)
    .map(({ code }) => code);
  return { text, notes, steps, commands };
}

const look = 'kubectl get pods';
const alert = 'QueueFull';

test.for(['Run CMD.', '- CMD', 'Never run CMD.'])('the command in %j stays prose', (sentence) => {
  const source = sentence.replace('CMD', `\`${look}\``);
  const { steps, text } = importPage(source, alert);
  expect(steps).toEqual([]);
  expect(text).toContain(source);
});

test.for(['Never run this:', 'On each node, run:', 'The output is:', 'Führe dies aus:'])(
  'below %j, a block is the same step',
  (sentence) => {
    expect(importPage(sentence + block('report')).text).toContain(
      '```bash risk=unknown\nreport\n```',
    );
  },
);

test.for([
  block('#!/bin/bash\ntouch marked'),
  block('touch marked', 'bash title="mark.sh"'),
  block('touch marked', 'bash filename=bin/mark'),
  block('touch marked', 'sh [mark.sh]'),
  block('touch marked', 'bash:mark.sh'),
  block('# /etc/profile.d/mark.sh\ntouch marked'),
  block('touch "./$1/marked"'),
  block('for name in "$@"; do touch "$name"; done'),
  `Speichere dies als \`mark.sh\`:${block('touch marked')}`,
  `In \`~/.bashrc\`:${block('touch marked')}`,
])('the script of %j stays on the page, does not run, and is listed', (source) => {
  const { commands, steps, notes } = importPage(source);
  expect(commands).toEqual([]);
  expect(steps).toMatchObject([{ skipReason: 'a script to save' }]);
  expect(notes).toMatchObject([{ message: expect.stringContaining('script') }]);
});

test('a script keeps the name of its file', () => {
  expect(importPage(block('report', 'bash title="mark.sh"')).text).toContain('title="mark.sh"');
});

test.for([
  block('report', 'bash title="Terminal"'),
  block("cat > mark.sh <<'END'\n#!/bin/bash\ntouch $1\nEND"),
  block("report | awk '{ print $1 }'"),
  block('mark() { touch "$1"; }'),
  `Start \`mark.sh\`:${block('./mark.sh')}`,
  block("docker inspect --format '{{ .State.Running }}' web"),
  block("kubectl get pods -o go-template='{{range .items}}{{.metadata.name}}{{end}}'"),
  block('curl -w \'%{http_code}\' -d \'{"a":{"b":1}}\' example.com/{a,b}'),
  block('find . -exec ls {} + && [ -e a ] && go test ./...'),
])('a reader types %j, so it runs', (source) => {
  expect(importPage(source)).toMatchObject({ commands: [expect.any(String)], notes: [] });
});

test.for([
  'mkdir release-{{ version }}',
  'mkdir "release-{{site.version}}"',
  'rm -f "{{ .Values.folder }}"',
  'mkdir release-{{< latest >}}',
  'mkdir "{% version %}"',
  'mkdir "<%= version %>"',
  'mkdir release-{version}',
  'mkdir release-@VERSION@',
  'mkdir [OPTIONS] release',
  'mkdir release ...',
  "cat > notes <<'END'\n<version>\nEND",
])('%j has an unfilled template, so it does not run and is listed', (command) => {
  const { commands, notes, text } = importPage(block(command) + block('next'));
  expect(commands).toEqual(['next']);
  expect(text).toContain(command);
  expect(notes).toMatchObject([{ message: expect.stringContaining('template') }]);
});

test('a run does not go on without a command that says where the later ones act', () => {
  const { steps } = importPage(block('cd {{ folder }}') + block('rm -r logs'));
  expect(steps[0]).toMatchObject({ isByHand: true });
});

const [one, two] = [block('one'), block('two')];

test.for([
  `<Tabs\n  groupId="os"\n  values={[\n    {label: 'A', value: 'a'},\n  ]}>\n<TabItem\n  value="a">${one}</TabItem>\n<TabItem value="b">${two}</TabItem>\n</Tabs>`,
  `<Tabs>\n<TabItem label="a > b">${one}</TabItem>\n<TabItem label={<b>B</b>}>${two}</TabItem>\n</Tabs>`,
  `<Tabs>\n<Tab title="A">${one}</Tab>\n<Tab title="B">${two}</Tab>\n</Tabs>`,
  `{{< tabs\n  name="os" >}}\n{{% tab "A" %}}${one}{{% /tab %}}\n{{% tab "B" %}}${two}{{% /tab %}}\n{{< /tabs >}}`,
  '{{< tabpane lang="sh" >}}\n{{< tab "A" >}}\none\n{{< /tab >}}\n{{< tab "B" >}}\ntwo\n{{< /tab >}}\n{{< /tabpane >}}',
  '{{< tabs >}}\n{{< tab name="A" codelang="sh" >}}\none\n{{< /tab >}}\n{{< tab name="B" codelang="sh" >}}\ntwo\n{{< /tab >}}\n{{< /tabs >}}',
  `{{< tabpane text=true >}}\n{{< tab header="A" lang="en" >}}${one}{{< /tab >}}\n{{< tab header="B" lang="de" >}}${two}{{< /tab >}}\n{{< /tabpane >}}`,
])('of the tabs %j, only the first runs', (tabs) => {
  const { commands, steps } = importPage(tabs + block('next'));
  expect(commands).toEqual(['one', 'next']);
  expect(steps).toHaveLength(3);
});

test.for([
  ['::: code-group', ':::'],
  ['::::{tab-set}\n:::{tab-item} A', ':::\n::::'],
  ['/// tab | A', '///'],
  ['{% tabs %}', '{% endtabs %}'],
  ['{% if a %}{% if b %}{% endif %}', '{% endif %}'],
  ['{% comment %}', '{% endcomment %}'],
  ['{{< hidden >}}', '{{< /hidden >}}'],
  ['<CodeGroup>', '</CodeGroup>'],
  ['<div class="tab-pane">\n<div></div>', '</div>'],
  ['<div hidden>', '</div>'],
  ['<!-- tabs:start -->', '<!-- tabs:end -->'],
  ['# [Linux](#tab/linux)', '---'],
  ['{/*', '*/}'],
  ['{#', '#}'],
])('a block between %j and %j does not run, and is listed', ([start, end]) => {
  const { commands, notes } = importPage(`${one}${start}${two}${end}${block('next')}`);
  expect(commands).toEqual(['one', 'next']);
  expect(notes).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining('may hide it') }),
  );
});

test.for([
  [`${one}${block('1 <b>', 'text')}`, '1 \\<b>'],
  [`${one}${block('1', '')}`, '1'],
  [`${block('$ one', 'console')}${block('1', 'console')}`, '1'],
  [`${block('$ one\n$ two', 'console')}${block('1\n2', 'output')}`, '1\n2'],
  [`${block('# Count.\none')}${block('$ 1\n...', 'text')}`, '$ 1\n...'],
  [`${one}Das ergibt:${block('1', 'output')}`, '1'],
  [`${one}${block('{ "a": 1 }', 'json')}`, '{ "a": 1 }'],
  [block('  $ one\n  1\n    2', 'console'), '1\n  2'],
  [block('$ one\nUsage:\n  $ two', 'console'), 'Usage:\n  $ two'],
] as const)('the only step of %j has the sample %j, which is shown once', ([source, sample]) => {
  const { steps, text } = importPage(source);
  expect(steps).toHaveLength(1);
  expect(steps[0]?.expectations).toContainEqual(expect.objectContaining({ source: sample }));
  expect(text.split(`\n${sample}\n`)).toHaveLength(2);
});

test.for([
  [`${one}The file has:${block('1', 'text')}`, 'not compared'],
  [`${one}${block('a: 1', 'yaml')}`, 'not compared'],
  [block('report', ''), 'no language'],
  ['Text\n\n    $ report\n', 'no language'],
  [block('# df -h\n/dev/sda  50%', 'console'), 'unknown prompt'],
  [block('# reboot'), 'only comments'],
] as const)('the last block of %j is neither a step nor a sample', ([source, note]) => {
  const { text, notes, commands } = importPage(source);
  expect(commands).toEqual(source.startsWith(one) ? ['one'] : []);
  expect(text).not.toContain('expect');
  expect(notes).toMatchObject([{ message: expect.stringContaining(note) }]);
});

test('the output on the page of an alert is only an example', () => {
  const { text } = importPage(block(look) + block('web-0', 'text'), alert);
  expect(text).toContain(`${look}\n\`\`\`\n\nExample output:\n\n\`\`\`text\nweb-0\n`);
});

test('a block in a comment is no step', () => {
  expect(importPage(`<!--${one}-->`).steps).toEqual([]);
});

test.for([
  `${block('ssh -p 22 db-1')}## Next${block('report')}`,
  `${block('kubectl exec -it db-0 -- bash')}${block('report')}`,
  block('$ ssh db-1\n$ su -\n$ exit\n$ report', 'console'),
  block('[root@db-1 ~]# report', 'console'),
])('the last command of %j is left to a person', (source) => {
  const { commands, steps } = importPage(source);
  expect(commands).toEqual([]);
  expect(steps.at(-1)).toMatchObject({ code: 'report', isByHand: true });
});

test('the reader is back after `exit`, and kubectl works anywhere', () => {
  const session = block(`$ ssh db-1\n$ there\n$ ${look}\n$ exit\n$ back`, 'console');
  expect(importPage(session).commands).toEqual([look, 'back']);
});

test.for([
  'free -m',
  'date',
  'chronyc tracking',
  'cat /proc/mdstat',
  'kubectl get node "$(hostname)"',
  'kubectl get pods | grep -c a /var/log/syslog',
])('`%s` reads the local host, so no diagnosis runs it on any page', (command) => {
  expect(importPage(block(command), alert).commands).toEqual([]);
  expect(importPage(block(command)).steps).toMatchObject([{ risk: 'unknown' }]);
});

test('the page of an alert runs the commands that name their target', () => {
  const commands = [`${look} | grep web`, 'ssh db-1 free -m'];
  const source = commands.map((command) => block(command)).join('');
  expect(importPage(source, alert).commands).toEqual(commands);
});

const backup = 'kubectl get configmap queue -o yaml > queue.yaml';
const removal = 'kubectl delete configmap queue';

test('a sentence behind `#` is a comment, and no prompt of root', () => {
  const saving = `# Keep a copy first.\n${backup}`;
  const { commands } = importPage(block(saving, 'console') + block(removal, 'console'));
  expect(commands).toEqual([saving, removal]);
});

test.for([
  block(`# keep a copy\n${backup}`, 'console'),
  block(`# ${backup}`),
  block(`${backup} \\`),
  block('kubectl get configmap {{ queue }} -o yaml > queue.yaml'),
  block('PAUSE shop;', 'sql'),
  block(`#!/bin/sh\n${backup}`),
  block('shopctl export --all \\'),
  block('for name in a b; do PGHOST=db pg_dump $name > $name.sql'),
  `${block(look)}Then save it.${block(backup, 'console')}`,
])('%j cannot run, so a person does it before the change below it', (source) => {
  const { steps } = importPage(`${source}Then remove it.${block(removal)}`);
  expect(steps.slice(-2)).toMatchObject([{ isByHand: true }, { code: removal }]);
});

test('output in a block for a shell is no step, even above a change', () => {
  const { steps } = importPage(block('NAME   READY\nweb-0  1/1') + block(removal));
  expect(steps).toMatchObject([{ code: removal }]);
});

test.for(['Rotate_the_Mail_Logs', 'RotateMailLogs', 'PostgreSql'])(
  'the name `%s` makes no alert',
  (name) => {
    const source = `# ${name}${block('logrotate --force mail.conf')}`;
    expect(importPage(source, name).text).toBe(importPage(source, 'rotate').text);
  },
);
