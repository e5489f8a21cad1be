// What a signature promises, tried on stored reports. No cluster is needed.
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import type { Report } from '../../../ops/validation/report.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { root } from '../support/ops.ts';
import { mostlyWaived } from '../support/reports.ts';

async function stored(report: Report = mostlyWaived) {
  const folder = await scratchFolder({ 'validation/report.json': JSON.stringify(report) });
  const file = (name: string) => join(folder, 'validation', name);
  const env = { XDG_CONFIG_HOME: folder, ENGRAM_OPS_HOME: join(folder, 'home'), NO_COLOR: '1' };
  const shell = async (script: string) => {
    const PATH = `${root}/ops/bin:${process.env['PATH']}`;
    const options = { cwd: folder, reject: false, all: true, extendEnv: false } as const;
    const { exitCode, all } = await execa('sh', ['-c', script], {
      ...options,
      env: { ...env, PATH },
    });
    return { code: exitCode, all, last: all.split('\n').at(-1) };
  };
  const read = (name: string) => readFile(file(name), 'utf8');
  return {
    ...{ file, shell, read },
    validate: (words: string) => shell(`engram-ops validate ${words}`),
    edit: async (name: string, change: (text: string) => string) =>
      await writeFile(file(name), change(await read(name))),
  };
}

const editJson = (change: (report: Report) => unknown) => (text: string) =>
  JSON.stringify(change(JSON.parse(text)));
const onlyPassed = editJson((report) => ({
  ...report,
  items: report.items.filter(({ result }) => result !== undefined),
}));
const voided = 'Edited after signing: the signature is void';

test('the verdict says first what was waived or shortened, and a waiver needs words', async () => {
  const { validate, read } = await stored();
  expect((await validate('answer waived cost-model --by ops --note .')).code).toBe(2);
  const headline = '53 of 54 boxes waived, 1 check shortened: ready only within these limits';
  expect(await validate('sign --by ops')).toMatchObject({
    code: 0,
    last: `${headline}, signed by ops`,
  });
  expect(await read('report.html')).toContain(
    `<header class="limited"><p>Engram production validation</p><h1>${headline}</h1>`,
  );
});

test('a signed report never changes', async () => {
  const { validate, read } = await stored();
  await validate('sign --by ops');
  const before = [await read('report.json'), await read('report.html')];
  for (const words of ['--rate 500000', 'answer no cost-model --by other', 'sign --by other'])
    expect(await validate(words), words).toMatchObject({
      code: 2,
      all: expect.stringContaining('ops signed this report'),
    });
  expect([await read('report.json'), await read('report.html')]).toEqual(before);
});

test('boxes that are cut out are open, and the signature is void', async () => {
  const { validate, edit } = await stored();
  await validate('sign --by ops');
  await edit('report.json', onlyPassed);
  const { code, all, last } = await validate('status');
  expect({ code, last }).toEqual({ code: 1, last: voided });
  expect(all).toContain('20 not checked, 33 unanswered, 1 passed');
  const printed = JSON.parse((await validate('status --json')).all);
  expect(printed).toMatchObject({ verdict: 'incomplete', void_signature: { by: 'ops' } });
  expect(printed).not.toHaveProperty('signature');
});

test.each([
  ['an option', 'report.json', editJson((report) => ({ ...report, options: { rate: '500000' } }))],
  ['the name', 'report.json', (text: string) => text.replace('"by":"signer"', '"by":"other"')],
  ['an unknown field', 'report.json', editJson((report) => ({ ...report, approved: true }))],
  ['the page', 'report.html', (text: string) => text.replace('53 of 54', 'None of 54')],
])('an edit of %s voids the signature', { tags: 'full' }, async (_what, name, change) => {
  const { validate, edit } = await stored();
  await validate('sign --by signer');
  await edit(name, change);
  expect(await validate('status')).toMatchObject({ code: 1, last: voided });
  expect(await validate('verify')).toMatchObject({
    code: 1,
    last: `engram-ops: ${name} was changed after it was signed`,
  });
  expect((await validate('sign --by signer')).code).toBe(2);
});

test('other spacing and line ends are no edit', { tags: 'full' }, async () => {
  const { validate, edit } = await stored();
  await validate('sign --by ops');
  await edit('report.html', (text) => text.replaceAll('\n', '\r\n'));
  await edit('report.json', (text) => {
    const reversed = Object.fromEntries(Object.entries(JSON.parse(text)).reverse());
    return JSON.stringify(reversed, null, 2).replaceAll('\n', '\r\n');
  });
  expect((await validate('verify')).code).toBe(0);
});

test('a report that an earlier release signed opens, and is not taken for sealed', {
  tags: 'full',
}, async () => {
  const signed = { ...mostlyWaived, signature: { by: 'ops', at: mostlyWaived.updated_at } };
  const { validate, edit } = await stored(signed);
  expect(JSON.parse((await validate('status --json')).all)).toEqual(signed);
  expect((await validate('verify')).code).toBe(3);
  await edit('report.json', onlyPassed);
  expect(await validate('status')).toMatchObject({ code: 1, last: voided });
  const rerun = await stored({ ...signed, updated_at: '2026-02-01T10:00:00.000Z' });
  expect(await rerun.validate('status')).toMatchObject({ code: 1, last: voided });
});

const keys = `for name in ops other; do ssh-keygen -q -t ed25519 -N '' -f $name; done
echo "ops $(cat ops.pub)" > signers; echo "other $(cat other.pub)" >> signers`;

test('others can verify a signature with an ssh key, also with ssh-keygen alone', async () => {
  const { validate, shell, file } = await stored();
  await shell(keys);
  expect((await validate('sign --by ops --key missing')).code).toBe(2);
  expect(await readdir(file(''))).toEqual(['report.json']);
  expect((await validate('sign --by ops --key ops')).code).toBe(0);
  expect(await validate('verify --allowed-signers signers')).toMatchObject({
    code: 0,
    all: expect.stringContaining('unchanged since ops signed it with SHA256:'),
  });
  const plain = await shell(
    'ssh-keygen -Y verify -n engram-validation -f signers -I ops -s validation/report.json.sig < validation/report.json',
  );
  expect(plain.code, plain.all).toBe(0);
});

test("nobody can sign in another's name, or carry an ssh signature to another report", {
  tags: 'full',
}, async () => {
  const { validate, shell, edit, file } = await stored();
  await shell(`${keys}; for copy in named posing second; do cp -r validation $copy; done`);
  const verify = (folder: string) => validate(`verify --allowed-signers signers --out ${folder}`);
  const refused = (text: string) => ({ code: 1, all: expect.stringContaining(text) });
  await validate('sign --by ops --out named');
  expect(await verify('named')).toMatchObject(refused('with a name only'));
  await validate('sign --by ops --key other --out posing');
  expect(await verify('posing')).toMatchObject(refused('does not list SHA256:'));
  await validate('sign --by ops --key ops --out second');
  await edit('report.json', (text) => text.replace('"note":"test"', '"note":"other"'));
  await validate('sign --by ops --key ops');
  await shell('cp second/report.json.sig validation');
  expect(await verify('validation')).toMatchObject(refused('is not a signature of this report'));
  await rm(file('report.json.sig'));
  expect((await validate('verify')).code).toBe(1);
});
