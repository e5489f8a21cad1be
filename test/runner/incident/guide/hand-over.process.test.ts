// One log serves the terminal and the browser, so that an incident can move from one to the other at any step.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  answerWithClick,
  decodeIncident,
  encodeIncident,
  type Incident,
  offerStep,
  Replay,
  readIncidentText,
  relocateIncident,
  type SharedIncident,
  SiteLibrary,
  shareIncident,
} from '../../../../runner/incident/log/index.ts';
import { parseRunbook, publishPage } from '../../../../runner/index.ts';
import { fence, livePage } from '../../cli/live-page.ts';
import { page, runCli } from '../../cli/run-cli.ts';
import { inFolder } from '../../consent/person.ts';
import { loop, table } from '../../plan/walk/walk-pages.ts';
import { journalPath, readJournal } from './guide-page.ts';

const change = (name: string, text: string) =>
  fence(`bash name=${name} risk=mutating`, `echo "${name} ${text}" >>effects`) +
  fence('bash undo', `echo "undo ${name} ${text}" >>effects`);
const parameter = (name: string, keys: string) =>
  `  parameters:\n    ${name}: { description: A value., example: abcd, ${keys} }\n`;
const texts = {
  'a.md': page(
    fence('bash name=ask risk=read-only', 'grep -qs "stop c" effects || echo slow on disk-7') +
      table('`slow on <DISK word>` | [Fix](b.md)', 'nothing | Continue') +
      change('end', '$ZONE'),
    parameter('ZONE', 'default: east'),
  ),
  'b.md': page(loop() + change('stop', '$NODE'), parameter('NODES', 'type: list, default: a b c')),
  'runbook.config.mjs': `export const config = {
    template: [], local: true, docs: 'https://docs.example', site: { folder: '.' },
    rules: { 'check/unverified-change': 'off' },
  };`,
};
const all = ['stop a', 'stop b', 'stop c', 'end west'];

/** The site knows the pages by other paths than the terminal does. */
const library = new SiteLibrary(
  (['a.md', 'b.md'] as const).map((name) => {
    const { runbook } = parseRunbook({ path: `site/docs/${name}`, text: texts[name] });
    return publishPage(runbook, `/${name}/`, (link) => `site/docs/${link}`);
  }),
);
const place = (shared: SharedIncident) =>
  relocateIncident(shared, [...library.pages.keys()], 'site/docs/a.md');
const fresh = (values = { ZONE: 'west' }) =>
  place({ format: 1, startedAt: new Date().toISOString(), labels: {}, values, entries: [] });

/** Does the next steps as a reader would, until this many changes are made. */
function read(start: Incident, effects: string[], changes: number): Incident {
  let incident = start;
  for (const goal = effects.length + changes; effects.length < goal;) {
    const replay = new Replay(library, incident);
    const { file, step } = replay.cursor.position ?? expect.unreachable('No step is left');
    const { values } = offerStep(replay, file, [step]);
    const isSlow = !effects.includes('stop c');
    if (step.id !== 'ask') effects.push(`${step.id} ${Object.values(values).join(' ')}`);
    const row = step.id === 'ask' ? Number(!isSlow) : undefined;
    const captured = row === 0 ? { DISK: 'disk-7' } : {};
    const entries = answerWithClick(replay, { file, steps: [step] }, row, captured);
    incident = { ...incident, entries: [...incident.entries, ...entries] };
  }
  return incident;
}

async function open() {
  const { folder, effects } = await livePage('', '', texts);
  const guide = (words: readonly string[], yes = 99) => {
    let left = yes;
    return inFolder(folder, ['guide', '--yes-read-only', ...words], () =>
      left-- > 0 ? 'y' : undefined,
    );
  };
  const takeEffects = (made: readonly string[]) =>
    writeFileSync(join(folder, 'effects'), made.map((line) => `${line}\n`).join(''));
  return { folder, effects, guide, takeEffects };
}

const linkTo = async (incident: Incident) =>
  `https://docs.example/a/${await encodeIncident(shareIncident(new Replay(library, incident)))}`;
const findLink = (screen: string) =>
  /^ {4}https:\/\/docs\.example\/a\/(#\S+)$/m.exec(screen)?.[1] ?? '';

test.each([0, 1, 2, 3])('a reader goes on after %i changes of the guide', async (made) => {
  const { guide, effects, folder } = await open();
  const screen = await guide(['a.md', '--param', 'ZONE=west'], made);
  const file = readFileSync(join(folder, journalPath(folder)), 'utf8');
  for (const shared of [await decodeIncident(findLink(screen)), readIncidentText(file)]) {
    const done = [...effects()];
    const incident = read(place(shared), done, all.length - made);
    expect([done, new Replay(library, incident).cursor.position]).toEqual([all, undefined]);
  }
});

test.each([1, 2, 3])(
  'the guide goes on after %i changes of a reader, and undoes all',
  async (made) => {
    const { guide, effects, takeEffects } = await open();
    const done: string[] = [];
    const link = await linkTo(read(fresh(), done, made));
    takeEffects(done);
    await guide([link]);
    expect(effects()).toEqual(all);
    await guide(['a.md', '--undo']);
    expect(effects().slice(all.length)).toEqual(all.toReversed().map((line) => `undo ${line}`));
  },
);

test('an incident that comes back goes on in the journal in which it began, once', async () => {
  const { guide, effects, takeEffects, folder } = await open();
  const link = findLink(await guide(['a.md', '--param', 'ZONE=west'], 1));
  const done = [...effects()];
  const incident = read(place(await decodeIncident(link)), done, 1);
  takeEffects(done);
  writeFileSync(join(folder, 'incident.json'), JSON.stringify(incident));
  const words = ['a.md', '--resume', '--journal', 'incident.json'];
  await guide(words, 1);
  expect(await guide(words)).toContain('4 changes are in effect');
  expect([effects(), readdirSync(join(folder, '.runbook/journal')).length]).toEqual([all, 1]);

  const other = read(incident, [...done], 1);
  expect(await guide([await linkTo(other)])).toContain('have steps that the other lacks');
});

test('a link from a terminal says who has done each step there', async () => {
  const body = fence('text name=ask by=hand risk=read-only', 'Ask the shop.') + change('end', '');
  const files = { 'runbook.config.mjs': texts['runbook.config.mjs'] };
  const [first, second] = [await livePage(body, '', files), await livePage(body, '', files)];
  const answers = ['done'];
  const link = findLink(await inFolder(first.folder, ['guide', 'a.md'], () => answers.shift()));
  await inFolder(second.folder, ['guide', `https://docs.example/a/${link}`], () => undefined);
  const { who } = readJournal(first.folder).start.witness;
  const { stdout } = await second.runbook(`journal ${journalPath(second.folder)}`);
  expect(stdout).toContain(`UTC Started: \`${who}, taken over\` on `);
  expect(stdout).toContain(`\`ask\`: done, by hand, in the run of \`${who}\``);
});

test('one post-mortem has every answer, note and name after four hand-overs', async () => {
  const { guide, folder } = await open();
  const answers = ['a', 'paged at three', 'y'];
  const words = ['guide', '--yes-read-only', 'a.md', '--param', 'ZONE=west'];
  const first = findLink(await inFolder(folder, words, () => answers.shift()));
  const remark = async (link: string, who: string, done: string[]) => {
    const incident = read(place(await decodeIncident(link)), done, 1);
    const at = new Date().toISOString();
    const own = [
      { kind: 'name', at, who },
      { kind: 'note', at, text: `${who} was here` },
    ] as const;
    return { ...incident, entries: [...incident.entries, ...own] };
  };
  const elsewhere = await open();
  elsewhere.takeEffects(all.slice(0, 2));
  const link = await linkTo(await remark(first, 'bob', ['stop a']));
  const second = findLink(await elsewhere.guide([link], 1));
  await guide([await linkTo(await remark(second, 'carol', all.slice(0, 3)))]);

  const { stdout } = await runCli(folder, ['journal', journalPath(folder)]);
  expect(stdout).toMatch(/paged at three.*reader is `bob`.*bob was here.*`carol`.*carol was here/s);
  expect(readdirSync(join(folder, '.runbook/journal'))).toHaveLength(1);
});

test('a link sets no variable that the pages do not declare', async () => {
  const { guide, effects, folder } = await open();
  writeFileSync(join(folder, 'planted.sh'), 'touch planted');
  const { startedAt: at, file, ...incident } = fresh();
  const shell = { variables: { BASH_ENV: 'planted.sh', PATH: '.' }, functions: [], directory: '/' };
  const entries: Incident['entries'] = [
    { kind: 'value', at, file, name: 'BASH_ENV', value: 'planted.sh', source: 'operator' },
    { kind: 'result', at, file, step: 'ask', source: 'runner', outcome: 'fail', shell },
  ];
  const values = { ZONE: 'west', PATH: '.' };
  const fragment = await encodeIncident({ ...incident, startedAt: at, file, values, entries });
  await guide([`https://docs.example/a/${fragment}`]);
  expect([effects(), existsSync(join(folder, 'planted'))]).toEqual([all, false]);
});

test('a link that was copied on a linked page goes on with its values', async () => {
  const { guide, effects, takeEffects } = await open();
  const done: string[] = [];
  const link = await linkTo(read(fresh(), done, 1));
  takeEffects(done);
  await guide([link.replace('/a/', '/b/')]);
  expect(effects()).toEqual(all);
});

test('an incident that has followed a link in the text goes on with that page', async () => {
  const { guide, effects } = await open();
  const { startedAt: at, ...incident } = fresh();
  const [first, later] = ['site/docs/b.md', 'site/docs/a.md'];
  const entries: Incident['entries'] = [
    { kind: 'result', at, file: first, step: 'stop', source: 'click', outcome: 'pass' },
    {
      kind: 'result',
      at,
      file: later,
      step: 'ask',
      source: 'click',
      outcome: 'pass',
      row: 'nothing',
    },
  ];
  await guide([await linkTo({ ...incident, startedAt: at, file: first, entries })]);
  expect(effects()).toEqual(['end west']);
});

test('a link that is cut short, or from another project, is refused', async () => {
  const { guide } = await open();
  const foreign = await encodeIncident({ ...fresh(), file: 'c.md' });
  expect(await guide(['https://docs.example/a/#incident=AAAA'])).toContain(
    'The link is incomplete',
  );
  expect(await guide([`https://docs.example/c/${foreign}`])).toContain('no page of this project');
});
