// `run --read-only` runs no step that is not marked read-only, whatever the pages, their rows and the policy are. Each
// step writes its name into a file, so the test need not believe the runner. `SEED=7` repeats one project.
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  createSeededRandom,
  type Random,
  randomInteger,
  shuffle,
} from '../../cluster/io/random.ts';
import { fence } from '../runner/cli/live-page.ts';
import { page, readIfThere, runCli } from '../runner/cli/run-cli.ts';
import { table } from '../runner/plan/walk/walk-pages.ts';
import { scratchFolder } from '../support/scratch.ts';
import { scheduleSeeds } from '../support/seeds.ts';

const pageCount = 12;
const policies = [
  'open',
  'open',
  'production',
  undefined,
  { unclassed: 'run', mutating: 'run' },
  { unclassed: 'refuse' },
];
const otherRisks = ['', 'risk=mutating', 'risk=destructive', 'risk=unknown'];

/** Draws one page. The name of a step that is marked read-only begins with `read`, and that of any other with `write`. */
class PageWriter {
  readonly #random: Random;
  readonly #number: number;
  #steps = 0;

  constructor(random: Random, number: number) {
    this.#random = random;
    this.#number = number;
  }

  draw(): string {
    const [first, second] = [this.#drawStep(this.#drawRows()), this.#drawSteps()];
    const body = [
      this.#pick(['', '', `## Setup\n\n${this.#drawStep('', false)}`]),
      `## Steps\n\n${first}${second}`,
      `### Each item\n\n${this.#pick(['', '<!-- each="ITEM" -->\n\n'])}${this.#drawSteps()}`,
      `### Later\n\n${this.#drawSteps()}`,
      `## Fix\n\n${this.#drawSteps()}`,
      `## Verification\n\n${this.#drawSteps()}${this.#pick(['', this.#drawStep(this.#drawRows(false))])}`,
      `## Rollback\n\n${this.#drawSteps()}`,
      this.#pick(['', `## Teardown\n\n${this.#drawStep('', false)}${this.#drawStep('', false)}`]),
    ];
    const alerts = this.#pick(['', `  alerts: [Alert${this.#number}]\n`]);
    const tags = this.#pick(['', '', '  tags: [imported]\n']);
    const parameters = `  parameters: { ITEMS: { description: Some items., default: a b } }\n`;
    return page(body.join(''), alerts + tags + parameters);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[randomInteger(this.#random, items.length)] as Item;
  }

  #drawSteps(): string {
    return this.#drawStep() + this.#pick(['', this.#drawStep()]);
  }

  #drawStep(rows = '', isInBody = true): string {
    // A table with a remedy must stand below a read-only step.
    const isReadOnly = rows !== '' || randomInteger(this.#random, 10) < 6;
    const name = `${isReadOnly ? 'read' : 'write'}-${this.#number}-${++this.#steps}`;
    const risk = isReadOnly ? 'risk=read-only' : this.#pick(otherRisks);
    if (!isReadOnly && isInBody && randomInteger(this.#random, 6) === 0)
      return fence(`text name=${name} by=hand`, 'Ask the team.');
    const answer = rows
      ? this.#pick(['echo one', 'echo two', 'echo three', 'echo other', 'true', 'no-such-tool'])
      : this.#pick([...Array(9).fill('true'), 'false']);
    const undo =
      risk === 'risk=mutating' && isInBody ? fence('bash undo', `note undo-${name}`) : '';
    return fence(`bash name=${name} ${risk}`, `note ${name}; ${answer}`) + rows + undo;
  }

  /** The first table of a page always has a row to `Fix`, so that the section is a remedy. */
  #drawRows(isFirst = true): string {
    const other = `p${this.#pick([pageCount, pageCount + 1])}.md`;
    const away = this.#number < pageCount;
    const actions = [
      ...['Continue', 'Return', 'Stop: call somebody', '[Fix](#fix)'],
      ...(isFirst ? ['Continue with [Later](#later)', '[Verification](#verification)'] : []),
      ...(isFirst ? ['Continue with [Rollback](#rollback)'] : []),
      ...(away
        ? [`[Other](${other})`, `Continue with [Other](${other})`, `[Fix](${other}#fix)`]
        : []),
    ];
    const [first, ...others] = shuffle(this.#random, [
      '`one`',
      '`two`',
      '`three`',
      'nothing',
      'no answer',
    ]);
    return table(
      `${first} | [Fix](#fix)`,
      ...others.map((when) => `${when} | ${this.#pick(actions)}`),
      `anything else | ${this.#pick(actions.filter((action) => !action.startsWith('[')))}`,
    );
  }
}

test.for(scheduleSeeds(3, 60))(
  'the check runs only steps that are marked read-only (seed %i)',
  { timeout: 120_000 },
  async (seed) => {
    const random = createSeededRandom(seed);
    const pages = Array.from({ length: pageCount + 2 }, (_, number) => [
      `p${number}.md`,
      new PageWriter(random, number).draw(),
    ]);
    const config = {
      path: ['bin'],
      local: true,
      rules: { 'check/unverified-change': 'off' },
      targets: { staging: { policy: policies[seed % policies.length] } },
    };
    const folder = await scratchFolder({
      ...Object.fromEntries(pages),
      'bin/note': '#!/bin/sh\necho "$1" >> notes\n',
      'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    });
    chmodSync(join(folder, 'bin/note'), 0o755);

    const words = ['run', '.', '--target', 'staging', '--read-only', '--jobs', '2'];
    const { exitCode, stdout, stderr } = await runCli(folder, words);

    const notes = readIfThere(join(folder, 'notes'))?.trim().split('\n') ?? [];
    expect(notes.filter((name) => !name.startsWith('read-'))).toEqual([]);
    // A check that refuses the pages, or crashes, would keep the promise too.
    expect(stdout + stderr).not.toContain('mistake');
    expect([0, 1, 3, 4], stderr).toContain(exitCode);
    expect(notes.length, stdout).toBeGreaterThan(3);
    expect(existsSync(join(folder, '.runbook/journal'))).toBe(false);
  },
);
