// What the Copy button gives does in a new shell what the step has done in its test.
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { createReader } from '../runner/incident/reader.ts';
import { block } from '../support/judge-page.ts';
import { scratchFolder } from '../support/scratch.ts';

const values = ['db-a', "it's", 'a  b', '$(echo ran) `echo ran` "$HOME" \\ !! *', '~/x', 'größe'];

/** Each step prints its value between angle brackets. */
const steps = {
  'a command': block('bash name=it', 'printf "<%s>\\n" "$VALUE"'),
  'an inner shell': block('bash name=it', `echo x | xargs sh -c 'printf "<%s>\\n" "$VALUE"'`),
  'a program that reads its environment': block('bash name=it', "printenv VALUE | sed 's/.*/<&>/'"),
  'a script that the step only names':
    block('bash name=it', './show') + block('bash', 'echo "$VALUE"'),
  'a here-document': block('bash name=it', 'cat <<END\n<$VALUE>\nEND'),
  'a transcript': block('console name=it', '$ printf "<%s>\\n" "$VALUE"\n<any>'),
  Python: block(
    'python run name=it',
    'import os\n\nif True:\n    print("<" + os.environ["VALUE"] + ">")',
  ),
  Node: block('js run name=it', "import 'node:fs';\nconsole.log('<' + process.env.VALUE + '>');"),
};

function createPage(parameter: string, body: string): string {
  return `---
title: P
runbook:
  risk: low
  duration: 1m
  rollback: None.
  prerequisites: []
  parameters:
    ${parameter}
---

## Steps

${body}`;
}

/** Types the text into an interactive shell, as a paste does. `before` is what the reader has typed there earlier. */
async function paste(text: string, before = ''): Promise<string> {
  const cwd = await scratchFolder();
  writeFileSync(join(cwd, 'show'), '#!/bin/sh\nprintf "<%s>\\n" "$VALUE"\n');
  chmodSync(join(cwd, 'show'), 0o755);
  const { stdout } = await execa('bash', ['--norc', '--noediting', '-i'], {
    input: `${before}\n${text}\n`,
    cwd,
    extendEnv: false,
    env: { PATH: process.env['PATH'] ?? '', HOME: cwd, HISTFILE: '', LC_ALL: 'C.UTF-8' },
    detached: true,
    reject: false,
  });
  return stdout;
}

const parameter = 'VALUE: { description: A value., example: a }';

test.each(Object.entries(steps))('%s gets a typed value as it is', async (_, body) => {
  for (const value of values) {
    const reader = createReader([createPage(parameter, body)]);
    reader.type('VALUE', value);
    expect(await paste(reader.offer('it').command.text, 'VALUE=earlier')).toBe(`<${value}>`);
  }
});

test.each(Object.entries(steps))(
  '%s gets a default, and a secret of the shell',
  async (_, body) => {
    const withDefault = createReader([
      createPage(parameter.replace(' }', ', default: usual }'), body),
    ]);
    expect(await paste(withDefault.offer('it').command.text)).toBe('<usual>');
    const withSecret = createReader([
      createPage('VALUE: { type: secret, description: A key., example: abcd }', body),
    ]);
    expect(await paste(withSecret.offer('it').command.text, 'VALUE=hunter22')).toBe('<hunter22>');
  },
);

const lookup = (sample: string) => block('bash name=look', 'look') + block('text expect', sample);
const other = 'OTHER: { description: Another value., example: a, default: a }';

test.each(Object.entries(steps))('%s gets a captured value', async (_, body) => {
  const reader = createReader([createPage(other, lookup('found <VALUE word>') + body)]);
  await reader.paste('look', 'found db-b\n');
  expect(await paste(reader.offer('it').command.text)).toBe('<db-b>');
});

test.each(Object.entries(steps))('%s gets the element of its loop', async (_, body) => {
  const loop = body.replace('name=it', 'name=it each=VALUE');
  const reader = createReader([createPage(other, lookup('found <VALUES list>') + loop)]);
  await reader.paste('look', 'found db-b db-c\n');
  expect(await paste(reader.offer('it').command.text)).toBe('<db-b>');
});

test('a program gets a parameter that no step names', async () => {
  const reader = createReader([createPage(parameter, block('bash name=it', 'PATH=. show'))]);
  reader.type('VALUE', 'db-a');
  expect(await paste(reader.offer('it').command.text)).toBe('<db-a>');
});

test('a client gets its setting, although only another step names it', async () => {
  const body = block('bash', 'echo "$PGHOST"') + block('bash name=it', 'env | grep ^PG');
  const reader = createReader([createPage(parameter.replace('VALUE', 'PGHOST'), body)]);
  reader.type('PGHOST', 'db-a');
  expect(await paste(reader.offer('it').command.text)).toBe('PGHOST=db-a');
});
