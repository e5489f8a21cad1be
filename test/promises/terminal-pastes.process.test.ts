// A paste is read as a terminal shows it. The text comes from real shells and a real psql in tmux, and the output that it
// must yield comes from the same commands without a terminal.
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readPaste } from '../../runner/incident/log/pasted-output.ts';
import { commandEnd, composeForPsql } from '../../runner/incident/log/psql-command.ts';
import { waitUntil } from '../../scripts/processes/wait-until.ts';
import { createReader } from '../runner/incident/reader.ts';
import { block } from '../support/judge-page.ts';
import { needsPrograms } from '../support/needs.ts';
import { needsPostgresql, type Postgresql, startPostgresql } from '../support/postgresql.ts';
import { scratchFolder } from '../support/scratch.ts';
import { openScreen } from '../support/screen.ts';

/** A terminal sends a paste in brackets if the program asks for that. Otherwise it is like typing. */
const ways = {
  typed: (text: string) => `${text.replaceAll('\n', '\r')}\r`,
  pasted: (text: string) => `\x1b[200~${text.replaceAll('\n', '\r')}\x1b[201~\r`,
};
type Way = keyof typeof ways;

/** Opens a narrow window, so that long commands wrap. `prompt` matches the end of a screen that waits for a command. */
async function openSession(argv: readonly string[], env: object, prompt: RegExp) {
  const cwd = await scratchFolder();
  const screen = openScreen(argv, {
    cwd,
    env: {
      HOME: cwd,
      LC_ALL: 'C.UTF-8',
      HISTFILE: '',
      PSQL_HISTORY: '/dev/null',
      PSQL_PAGER: '',
      ...env,
    },
    columns: 60,
    rows: 200,
  });
  const awaitScreen = (isReady: (text: string) => boolean) =>
    waitUntil(() => isReady(screen.visible()), 45_000, 'a prompt').catch((error: Error) => {
      throw new Error(`${error.message}, on this screen:\n${screen.visible()}`);
    });
  await awaitScreen((text) => prompt.test(text));
  return {
    /** Returns the screen once it has `last`, the end of the output, above a prompt. */
    async enter(text: string, last: string, way: Way = 'typed'): Promise<string> {
      const before = screen.visible().length;
      screen.press('-l', ways[way](text));
      await awaitScreen((now) => {
        const added = now.slice(before);
        return prompt.test(added) && added.replace(prompt, '').trimEnd().endsWith(last);
      });
      return screen.visible();
    },
    async clear(): Promise<void> {
      screen.press('C-l');
      await awaitScreen((text) => text.replace(prompt, '').trim() === '');
    },
  };
}

type Session = Awaited<ReturnType<typeof openSession>>;

function createPage(body: string): string {
  return `---
title: P
runbook:
  risk: low
  duration: 1m
  rollback: None.
  prerequisites: []
  parameters:
    NODE: { description: A node., example: db-a }
---

## Steps

${body}`;
}

function begin(body: string) {
  const reader = createReader([createPage(body)], { values: { NODE: 'db-a' } });
  const step = reader.replay().library.findStep('p.md', 'it');
  if (step === undefined) throw new Error('The page has no step `it`');
  const offer = reader.offer('it');
  return {
    copied: offer.command.text,
    forPsql: composeForPsql(step, offer)?.text ?? '',
    read: (text: string) => readPaste(text, [step], offer),
    async paste(text: string) {
      const { entries, objection } = await reader.answer('it', text);
      const [entry] = entries;
      return objection ?? entry?.doubt?.kind ?? entry?.row ?? entry?.outcome;
    },
  };
}

const bash = ['bash', '--norc', '-i'];
const shells = [
  [bash, String.raw`ops@desk:\W$ `, /ops@desk:~\$$/],
  [bash, String.raw`[root@desk \W]# `, /\[root@desk ~\]#$/],
  [bash, '$ ', /\$$/],
  [bash, 'prod (eu) » ', /prod \(eu\) »$/],
  [['zsh', '-f', '+o', 'promptsp', '+o', 'promptcr'], 'desk%% ', /desk%$/],
] as const;

const codes = [
  'echo "$NODE" | tr a-z A-Z',
  'test -n "$NODE" &&\n  printf "%s\\n" one two |\n  sort -r | tr a-z A-Z',
  'expr 40 + 2\n\necho "a long line about $NODE, which the window has to wrap somewhere" | wc -c',
  'for n in 1 2; do\n  echo "$n $NODE" | rev\ndone',
  'rev <<END\nstate $NODE\n# stuck\nEND',
];

describe('in a shell', needsPrograms('tmux', 'zsh'), () => {
  test.for(shells)(
    '%j with the prompt %j, only the output is read',
    async ([argv, PS1, prompt]) => {
      const session = await openSession(argv, { PS1 }, prompt);
      for (const code of codes)
        for (const way of ['typed', 'pasted'] as const) {
          const { copied, read } = begin(block('bash name=it risk=read-only', code));
          const { stdout: output } = await execa('bash', ['-c', copied]);
          const text = await session.enter(copied, output.split('\n').at(-1) ?? '', way);
          const expected = { output, runs: 1, isWhole: true, otherCommand: undefined };
          expect(read(text), text).toMatchObject(expected);
          await session.clear();
        }
    },
  );

  test.for(shells)('%j with the prompt %j, the last run counts', async ([argv, PS1, prompt]) => {
    const session = await openSession(argv, { PS1 }, prompt);
    const code = 'echo "$NODE" >> runs; wc -l < runs | sed "s/^/count /"';
    const sample = block('text expect', 'count <integer other than 2>');
    const look = begin(block('bash name=it risk=read-only', code) + sample);
    const change = begin(block('bash name=it risk=mutating', code) + sample);
    await session.enter(look.copied, 'count 1');
    expect(await look.paste(await session.enter(code, 'count 2'))).toBe('fail');
    const three = await session.enter(look.copied, 'count 3', 'pasted');
    expect([await look.paste(three), await change.paste(three)]).toEqual(['pass', 'repeated']);
    await session.enter('NODE=db-c', 'db-c');
    expect(await look.paste(await session.enter(code, 'count 4'))).toBe('other-value');
    await session.clear();
    const other = await session.enter('echo count $((2 + 3))', 'count 5');
    expect(await look.paste(other), other).toBe('other-command');
    expect(await look.paste(await session.enter(look.copied, 'count 5'))).toBe('other-command');
  });

  test('output without a final line break is told from the prompt', async () => {
    const [argv, PS1, prompt] = shells[0];
    const session = await openSession(argv, { PS1 }, prompt);
    const { copied, read } = begin(block('bash name=it', 'printf %s "$NODE" | tr a-z A-Z'));
    expect(read(await session.enter(copied, 'DB-A'))).toMatchObject({ output: 'DB-A' });
  });
});

describe('in psql', { ...needsPrograms('tmux'), ...needsPostgresql }, () => {
  let server: Postgresql;
  beforeAll(async () => {
    server = await startPostgresql();
    await server.query(`CREATE TABLE jobs AS SELECT 'done' AS state, 'db-a' AS node;
      CREATE FUNCTION warn() RETURNS int LANGUAGE plpgsql AS $$ BEGIN
        RAISE NOTICE 'looking' USING DETAIL = 'At jobs.', HINT = 'Wait.'; RETURN 7; END $$`);
  }, 120_000);
  afterAll(() => server?.stop());

  const prompts = [
    [[], /postgres=#$/],
    [['--set=PROMPT1=%n@%/%R%x> ', '--set=PROMPT2=%n@%/%R%x> '], /tester@postgres=>$/],
    [['--set=PROMPT2=%w'], /postgres=#$/],
  ] as const;
  const queries = [
    "SELECT state FROM jobs\nWHERE node = 'db-a'\n  AND state = 'stuck';",
    "SELECT state, count(*)\nFROM (\n  SELECT * FROM jobs WHERE node <> 'a long name, so that this line wraps'\n) AS mine\n\n-- One row each.\nGROUP BY 1;",
    "SELECT 1 AS first;\nSELECT length('two\nlines'), length($$a\nb$$);",
  ];

  test.for(prompts)('with the options %j, only the result is read', async ([options, prompt]) => {
    const session = await openSession(['psql', '-X', ...options], server.env, prompt);
    for (const query of queries)
      for (const way of ['typed', 'pasted'] as const) {
        const { read } = begin(block('sql name=it risk=read-only', query));
        const { stdout } = await execa('psql', ['-X'], { input: query, env: server.env });
        const output = stdout.trimEnd().replaceAll(/ +$/gm, '');
        const text = await session.enter(query, output.split('\n').slice(-2).join('\n'), way);
        expect(read(text), text).toMatchObject({ output, runs: 1, otherCommand: undefined });
        await session.clear();
      }
  });

  const table =
    '| If it reports | Then |\n| --- | --- |\n| `stuck` | Continue |\n| `(0 rows)` | Done |\n';

  test('the query is not taken for its result, however it was entered', async () => {
    const query = "SELECT state FROM jobs\nWHERE node = :'NODE'\n  AND state = 'stuck';";
    const { copied, paste } = begin(block('sql name=it risk=read-only', query) + table);
    const [argv, PS1] = shells[0];
    const session = await openSession(argv, { ...server.env, PS1 }, /(?:ops@desk:~\$|\w+=\*?#)$/);
    for (const way of ['typed', 'pasted'] as const) {
      expect(await paste(await session.enter(copied, '(0 rows)', way))).toBe('`(0 rows)`');
      await session.clear();
    }
    await session.enter('psql -X', 'for help.');
    const filled = query.replace(":'NODE'", "'db-a'");
    expect(await paste(await session.enter(filled, '(0 rows)'))).toBe('`(0 rows)`');
    await session.clear();
    await session.enter('\\set NODE db-a', 'db-a');
    const inOneLine = await session.enter(query.replaceAll(/\s+/g, ' '), '(0 rows)');
    expect(await paste(inOneLine)).toBe('`(0 rows)`');
    await session.clear();
    const edited = await session.enter(filled.replace('db-a', 'db-c'), '(0 rows)');
    expect(await paste(edited)).toBe('other-command');
  });

  const query = block(
    'sql name=it risk=read-only',
    "SELECT state\nFROM jobs WHERE node = :'NODE' AND state = 'stuck'",
  );
  const idle = /postgres=[*!]?#$/;
  /** Pastes the text for an open psql, and returns the screen once psql has taken all of it. */
  const enterWhole = async (session: Session, text: string, way: Way) => {
    await session.clear();
    const screen = await session.enter(`${text}\n\\echo over`, 'over', way);
    return screen.replace(/(?:postgres=[*!]?# )?\\echo over\n/, '').replace(/^over\n/m, '');
  };

  test('the text for an open psql is judged by its result, and commits nothing after an error', async () => {
    const options = ['-X', '--set=ON_ERROR_ROLLBACK=on', '--set=AUTOCOMMIT=off'];
    const session = await openSession(['psql', ...options], server.env, idle);
    await session.enter('\\timing on', 'Timing is on.');
    const change = block('sql name=it risk=mutating', 'DELETE FROM jobs;\nSELECT 1 / 0;');
    for (const way of ['typed', 'pasted'] as const) {
      for (const step of [query, query.replace("'stuck'", "'stuck';")]) {
        const { forPsql, paste, read } = begin(
          step + block('text expect', ' state\n-------\n(0 rows)'),
        );
        const text = await enterWhole(session, forPsql, way);
        expect([await paste(text), read(text).isWhole], text).toEqual(['pass', true]);
        expect(await paste(text.replace("'db-a'", "'db-c'")), text).toBe('other-value');
      }
      await enterWhole(session, begin(change).forPsql, way);
      const { stdout } = await execa('psql', ['-XAtc', 'TABLE jobs'], { env: server.env });
      expect(stdout).toBe('done|db-a');
    }
  });

  test('that text leaves the reader’s own transaction as it is, and runs nothing in it', async () => {
    const session = await openSession(['psql', '-X'], server.env, idle);
    await session.enter('BEGIN; DELETE FROM jobs;', 'DELETE 1');
    const change = block('sql name=it risk=mutating', "INSERT INTO jobs VALUES ('new');");
    for (const way of ['typed', 'pasted'] as const)
      for (const { forPsql, paste } of [begin(query + table), begin(change)]) {
        const text = await enterWhole(session, forPsql, way);
        expect(await paste(text), text).toEqual({ kind: 'busy' });
        expect(text).toMatch(/postgres=\*#$/);
      }
    await session.enter("SELECT count(*) || ' inside' FROM jobs;", '0 inside\n(1 row)');
    await session.enter("ROLLBACK; SELECT count(*) || ' left' FROM jobs;", '1 left\n(1 row)');
  });

  test('for another layout, the page names a setting that brings its own back', async () => {
    const session = await openSession(['psql', '-X'], server.env, idle);
    const sample = ' state | node\n-------+------\n done  | db-a\n(1 row)';
    const { forPsql, paste } = begin(
      block('sql name=it risk=read-only', 'SELECT * FROM jobs;') + block('text expect', sample),
    );
    const settings = ['x on', 'pset border 2', 'pset border 0', 'pset linestyle unicode', 'a'];
    for (const setting of settings) {
      await enterWhole(session, `\\${setting} ${commandEnd}`, 'typed');
      const text = await enterWhole(session, forPsql, 'pasted');
      const answer = await paste(text);
      expect(answer, text).toMatchObject({ kind: 'layout' });
      await enterWhole(session, (answer as { reset: string }).reset, 'typed');
      expect(await paste(await enterWhole(session, forPsql, 'pasted'))).toBe('pass');
    }
  });

  test('a notice is no part of the result, and a row or a forbidden line still sees it', async () => {
    const step = block('sql name=it risk=read-only', 'SELECT warn();');
    const sample = block('text expect', ' warn\n------\n 7\n(1 row)');
    const [argv, PS1] = shells[0];
    const session = await openSession(argv, { ...server.env, PS1 }, /(?:ops@desk:~\$|\w+=#)$/);
    const fromScript = await session.enter(begin(step).copied, '(1 row)');
    await session.clear();
    await session.enter('psql -X', 'for help.');
    for (const text of [fromScript, await session.enter('SELECT warn();', '(1 row)')]) {
      expect(await begin(step + sample).paste(text), text).toBe('pass');
      expect(await begin(step + block('text expect absent', 'looking')).paste(text)).toBe('fail');
      const rows = table.replace('stuck', 'looking');
      expect(await begin(step + rows).paste(text)).toBe('`looking`');
    }
  });
});
