import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readLab } from '../../lab/file/read.ts';
import { scratchFolder } from '../support/scratch.ts';

const written = async (text: string, files = {}) =>
  join(await scratchFolder({ 'lab.yml': text, ...files }), 'lab.yml');
const withGroup = (line: string) => `ready: 'true'\nhosts:\n  db:\n    ${line}\n`;

test.for([
  ['pakages: [jq]', '4:5 Unknown key `pakages`'],
  [
    'packages: [jq, --purge]',
    '4:20 Unexpected `hosts.db.packages.1`, expected the name of a Debian package',
  ],
  ['service: { ports: [1] }', '4:5 Missing key `hosts.db.service.unit`'],
  [
    'files: { /etc/../../x: a }',
    '4:14 Unexpected `hosts.db.files./etc/../../x`, expected an absolute path',
  ],
  ['files: { /etc/x: absent }', '4:14 Cannot read'],
  ['files: { /etc/x: a }', `4:14 Unexpected \`\${LAB_HSOT}\` in \`a\``],
  ['names: [a, operator]', '3:3 Another host has the name `operator`'],
  ['count: 3-5', '4:5 Unexpected `hosts.db.count`, expected a number up to 32, or a list'],
  ['count: 0', '2:1 Unexpected 0 hosts'],
  ['count: @', '4:12 Invalid YAML'],
] as const)('`%s` is refused at its line', async ([line, message]) => {
  const path = await written(withGroup(line), { a: `\${LAB_HSOT}` });
  const details = expect.arrayContaining([expect.stringContaining(`${path}:${message}`)]);
  expect(() => readLab(path)).toThrow(expect.objectContaining({ code: 'usage', details }));
});

test('a seed gives the same hosts each time, and seeds differ in names, number and order', async () => {
  const path = await written(withGroup('count: [3, 5]'));
  expect(readLab(path).variables['LAB_HOSTS_DB']).toBe('db-1 db-2 db-3');
  expect(readLab(path, { seed: 7 })).toEqual(readLab(path, { seed: 7 }));
  const drawn = Array.from({ length: 60 }, (_, seed) => readLab(path, { seed }).variables);
  expect(new Set(drawn.map((each) => each['LAB_HOSTS_DB'])).size).toBe(8);
  expect(new Set(drawn.map((each) => each['LAB_SHUFFLED_DB'])).size).toBeGreaterThan(30);
});

test("a file saved on Windows gets the lab's variables and Unix line ends, and keeps its own variables", async () => {
  const path = await written(withGroup('files: { /etc/x: a }'), {
    a: `\uFEFF\${LAB_HOST} \${HOST}\r\n`,
  });
  expect(readLab(path).hosts[1]?.files).toMatchObject([{ text: `db-1 \${HOST}\n` }]);
});

test("monitoring keeps the team's routes and labels, and names none of their systems", async () => {
  const path = await written(
    `${withGroup('count: 2')}monitoring: { prometheus: p.yml, alertmanager: a.yml, targets: { db: ['db:1'] } }`,
    {
      'p.yml': `rule_files: [r*.yml]
remote_write: [{ url: real }]
scrape_configs:
  - { job_name: db, dns_sd_configs: [real], static_configs: [{ targets: [real], labels: { team: x } }] }
  - { job_name: real }`,
      'a.yml': `global: { slack_api_url: real }
route: { receiver: mail }
receivers: [{ name: mail, email_configs: [{ to: real }] }, { name: nobody }]`,
      'rules.yml': 'spec: { groups: [{ name: ours }] }',
    },
  );
  const texts = readLab(path)
    .hosts.at(-1)
    ?.files.map((file) => ('text' in file ? file.text : ''));
  expect(texts?.join()).not.toContain('real');
  const [rules, prometheus, alertmanager] = texts?.map((text) => parse(text)) ?? [];
  expect(rules).toEqual({ groups: [{ name: 'ours' }] });
  expect(prometheus.scrape_configs).toEqual([
    { job_name: 'db', static_configs: [{ targets: ['db-1:1', 'db-2:1'], labels: { team: 'x' } }] },
  ]);
  expect(alertmanager).toEqual({
    route: { receiver: 'mail' },
    receivers: [{ name: 'mail', webhook_configs: [expect.anything()] }, { name: 'nobody' }],
  });
});
