// The log, and what arrives with a link or a file.
import { deflateSync } from 'node:zlib';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { expect, test } from 'vitest';
import { createIncidentLink } from '../../../runner/incident/log/from-report.ts';
import {
  decodeIncident,
  parseIncident,
  shareIncident,
  writeLog,
} from '../../../runner/incident/log/index.ts';
import { runPlans } from '../../support/run-plan.ts';
import { change, look, page, planPages, table, undo } from '../plan/walk/walk-pages.ts';
import { createReader } from './reader.ts';

const removal = page(
  look('echo big /tmp/x') +
    table('`big <FILE word>` | Continue') +
    change('ssh "$NODE" "rm $FILE"'),
  { NODE: 'label: node' },
);
const labels = { node: 'a' };

test('the link of a diagnosis opens the step at which the runner has stopped', async () => {
  const { report } = await runPlans([planPages([removal], { labels })], undefined, undefined, {
    keepsOutput: true,
    gate: async ({ step }) => (step.risk === 'read-only' ? undefined : 'It only reads'),
  });
  const link = await createIncidentLink('https://docs.example/p/', report.runbooks[0] as never, {
    labels,
    values: {},
  });
  const { entries } = await decodeIncident(new URL(link).hash);
  expect(createReader([removal], { labels, entries }).next()).toBe(
    'export NODE=a; export FILE=/tmp/x; ssh "$NODE" "rm $FILE"',
  );
});

test('a link has the answers and the deciding line of a paste, and no other line', async () => {
  const reader = createReader([removal], { labels });
  await reader.paste('echo', 'customer Ada Lovelace\nbig /tmp/x\nlast login today');
  const { entries } = shareIncident(reader.replay());
  expect(entries).toMatchObject([{ output: 'big /tmp/x', captured: { FILE: '/tmp/x' } }]);
  expect(createReader([removal], { labels, entries }).next()).toBe(reader.next());
});

test('a link leaves out a value that has the name of a secret, and no command gets a mask', async () => {
  const login = page(
    look('echo opened abc') +
      table('`opened <API_TOKEN word>` | Continue') +
      change('ssh a "$API_TOKEN"'),
  );
  const reader = createReader([login]);
  await reader.paste('echo', 'opened hunter22');
  reader.click('ssh');
  const { entries } = shareIncident(reader.replay());
  expect(JSON.stringify(entries)).not.toContain('hunter22');
  expect(createReader([login], { entries }).offer('ssh').command.missing).toEqual(['API_TOKEN']);
});

test.each(['x;reboot', '$(reboot)', '/*', 'x /etc', 'x\nreboot'])(
  'the capture %j reaches no command',
  (value) => {
    const reader = createReader([removal], { labels });
    reader.click('echo', 0, { FILE: value });
    expect(reader.offer('ssh').command.missing).toEqual(['FILE']);
  },
);

test('a value that someone else has typed is checked like a label', () => {
  const reader = createReader([removal], { labels: { node: '-oProxyCommand=reboot' } });
  reader.type('FILE', '/tmp/*');
  expect(reader.offer('ssh').command.missing).toEqual(['NODE']);
  reader.add({ kind: 'import' });
  expect(reader.offer('ssh').command.missing).toEqual(['NODE', 'FILE']);
});

test('a link sets no variable that the pages do not declare', () => {
  const reader = createReader([look('ls $HOME')], { values: { HOME: '/' } });
  reader.type('HOME', '/');
  expect(reader.next()).toBe('ls $HOME');
});

test('the log keeps each command with the values that it had, and pasted text as code', async () => {
  const reader = createReader([removal], { labels, alert: '`![x](y)' });
  await reader.paste('echo', 'big /tmp/x\n```\n# Heading\n<img src=x>');
  reader.click('ssh');
  reader.type('NODE', 'b');
  const log = writeLog(reader.replay(), 'https://docs.example');
  expect(log).toMatch(
    /03:12:00 UTC \[Steps\].*`ssh`.*\n {2}```bash\n {2}export NODE=a\n[\s\S]*Set `NODE=b`/,
  );
  expect(
    JSON.stringify(unified().use(remarkParse).parse(log)).match(/"(?:html|image|heading)"/g),
  ).toEqual(['"heading"']);
});

test('a record that is too large, cut off or of another kind is refused with the reason', async () => {
  const fragment = `#incident=${deflateSync(' '.repeat(5e6)).toString('base64url')}`;
  await expect(decodeIncident(fragment)).rejects.toThrow('larger than 4 MB');
  await expect(decodeIncident(fragment.slice(0, 50))).rejects.toThrow('incomplete');
  expect(() => parseIncident('{"schema":1}')).toThrow('not an incident in format 1');
});

test('the log of an incident keeps the entries of steps that the page no longer has', async () => {
  const earlier = createReader([removal], { labels });
  await earlier.paste('echo', 'big /tmp/x');
  const { entries } = earlier.replay().incident;
  const replay = createReader([look('ls /srv')], { labels, entries }).replay();
  expect(writeLog(replay, '')).toMatch(/\(`echo`\): done, output pasted[\s\S]*big \/tmp\/x/);
  // This is how the site knows that the page has changed.
  expect(entries.filter((entry) => !replay.byEntry.has(entry))).not.toEqual([]);
});

test('the log has values in place of patterns, and calls an undo an undo', async () => {
  const reader = createReader([
    look('doctor') +
      table('`down <NODE word> for <integer>` | Continue') +
      change('drain') +
      undo('undrain') +
      look('check') +
      table('`ok` | Return', 'anything else | Undo and stop: bad'),
  ]);
  await reader.paste('doctor', 'down db-b for 3');
  reader.click('drain');
  reader.click('check', 1);
  expect(writeLog(reader.replay(), '')).toContain('Row `down db-b for …`: Continue');
  expect(writeLog(reader.replay(), '')).toContain('Next: Undo the change in “Steps”');
  reader.click('undo-drain');
  expect(writeLog(reader.replay(), '')).toContain('[Undo the change in “Steps”]');
  reader.click('check', 0);
  expect(writeLog(reader.replay(), '')).toContain('Row `ok`: Go back and check again');
});
