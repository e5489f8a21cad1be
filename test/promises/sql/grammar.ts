// Draws pages of SQL steps from a grammar. `TABLE_NAME` stands for the table that a page has to itself.
import * as fc from 'fast-check';

export interface DrawnStep {
  /** Each is a statement, or a command of psql, with its line breaks. */
  readonly statements: readonly string[];
  /** `whole` takes effect as a whole. The others have their own `BEGIN`, say that they have none, or cannot have one. */
  readonly kind: 'whole' | 'own' | 'declared' | 'refused';
}

export interface DrawnPage {
  readonly steps: readonly DrawnStep[];
  /** Its steps only work in one connection, so `check` may refuse it. */
  readonly needsOneConnection: boolean;
}

export const sharedObjects = `CREATE SCHEMA other;
CREATE PROCEDURE add_row(name text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE format('INSERT INTO %I VALUES (7)', name); END $$;`;

export const createTables = `CREATE TABLE TABLE_NAME (n int, note text); CREATE INDEX TABLE_NAME_n ON TABLE_NAME (n);
INSERT INTO TABLE_NAME VALUES (1), (2), (3); CREATE TABLE other.TABLE_NAME AS TABLE TABLE_NAME;`;

/** They lie in the folder in which psql starts. The last statement of one lacks its semicolon. */
export const sharedFiles = {
  'sql/triple.sql': 'UPDATE :"name" SET n = n * 3;\n\\ir add.sql\n',
  'sql/add.sql': 'INSERT INTO :"name" VALUES (12)',
};

/** More than a pipe holds. */
const manyRows = `4\t${'x'.repeat(100)}\n`.repeat(700);

const change = fc.constantFrom(
  'INSERT INTO TABLE_NAME VALUES (5);\n',
  'UPDATE TABLE_NAME SET n = n * 2; ',
  'DELETE FROM TABLE_NAME\n  WHERE n = (SELECT min(n) FROM TABLE_NAME); -- commit;\n',
  'WITH gone AS (DELETE FROM TABLE_NAME RETURNING n) INSERT INTO TABLE_NAME SELECT sum(n) FROM gone;\n',
  "INSERT INTO TABLE_NAME VALUES (6, 'größe; COMMIT; \\'), (6, E'\\'; VACUUM; '), (6, $a$ $$; END; $a$);\n",
  '/* a /* nested */ ; VACUUM; */ UPDATE TABLE_NAME SET n = CASE WHEN n > 1 THEN n + 1 ELSE 0 END;\n',
  "COPY TABLE_NAME FROM stdin;\n8\tit's; COMMIT; :'DATA'\n\\.\n",
  '\\copy TABLE_NAME FROM stdin\n9\t; vacuum "\n\\.\n',
  `COPY TABLE_NAME FROM stdin;\n${manyRows}\\.\n`,
  "CALL add_row('TABLE_NAME');\n",
  "SELECT 'UPDATE TABLE_NAME SET n = n + 10' \\gexec\n",
  "DO $$ BEGIN UPDATE TABLE_NAME SET note = 'commit;'; END $$;\n",
  "SELECT count(*) AS found FROM TABLE_NAME \\gset\nINSERT INTO TABLE_NAME VALUES (:found, :'found');\n",
  "INSERT INTO TABLE_NAME VALUES (0, :'USER' || :'DBNAME');\n",
  '\\if false\nDELETE FROM TABLE_NAME;\n\\else\nUPDATE TABLE_NAME SET n = -n;\n\\endif\n',
  'UPDATE TABLE_NAME SET n = n + 1 \\; UPDATE TABLE_NAME SET n = n + 1 \\g\n',
  '\\set name TABLE_NAME\n\\i sql/triple.sql\n',
  'CREATE TEMP TABLE IF NOT EXISTS saved AS SELECT 11 AS n; INSERT INTO TABLE_NAME TABLE saved;\n',
);

const bystander = fc.constantFrom(
  'SELECT count(*) FROM TABLE_NAME;\n',
  'ANALYZE TABLE_NAME;\n',
  'REINDEX INDEX TABLE_NAME_n;\n',
  'CLUSTER TABLE_NAME USING TABLE_NAME_n;\n',
  'DISCARD PLANS;\n',
  "ALTER DATABASE template1 SET work_mem = '8MB';\n",
  'CREATE OR REPLACE FUNCTION one() RETURNS int LANGUAGE sql BEGIN ATOMIC SELECT 1; END;\n',
  "DO $$ BEGIN FOR i IN 1..700 LOOP RAISE NOTICE '%', repeat('x', 100); END LOOP; END $$;\n",
  "\\echo it''s; COMMIT;\n",
);

const refused = fc.constantFrom(
  'VACUUM TABLE_NAME;\n',
  'CREATE INDEX CONCURRENTLY ON TABLE_NAME (note);\n',
  'REINDEX (CONCURRENTLY) INDEX TABLE_NAME_n;\n',
  'ALTER SYSTEM RESET work_mem;\n',
  'DO $$ BEGIN UPDATE TABLE_NAME SET n = n + 100; COMMIT; END $$;\n',
);

const some = fc.array(fc.oneof({ arbitrary: change, weight: 2 }, bystander), {
  minLength: 1,
  maxLength: 3,
});
const isolation = fc.constantFrom([], [], ['SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;\n']);
const savepoint = fc.oneof(
  fc.constant([]),
  change.map((undone) => ['SAVEPOINT here;\n', undone, 'ROLLBACK TO here;\n']),
);
const inTransaction = fc.tuple(isolation, some, savepoint).map((parts) => parts.flat());
const begin = fc.constantFrom('BEGIN;\n', 'start transaction; ');
const end = fc.constantFrom(
  'COMMIT;\n',
  'END; ',
  '\\restrict key\nCOMMIT;\n\\unrestrict key\n',
  'ROLLBACK;\n',
  'COMMIT AND CHAIN; DELETE FROM TABLE_NAME; ABORT;\n',
  '\\if true\nCOMMIT;\n\\else\nROLLBACK;\n\\endif\n',
  '\\if false\nCOMMIT;\n\\else\nROLLBACK;\n\\endif\n',
);
const ownTransaction = fc.tuple(begin, inTransaction, end).map((parts) => parts.flat());
const lastWords = fc.constantFrom(
  [],
  [],
  ['UPDATE TABLE_NAME SET n = n + 3 -- no semicolon'],
  ['\\if true\n\\q\n\\endif\nDELETE FROM TABLE_NAME;\n'],
  ['\\if false\n\\q\n\\endif\nDELETE FROM TABLE_NAME;\n'],
  ["\\if true \\q \\else \\endif\nCOPY TABLE_NAME FROM stdin;\n13\tit's\n\\.\n"],
  ['DELETE FROM TABLE_NAME WHERE n = 2 \\q\nDELETE FROM TABLE_NAME;\n'],
);

function drawStep(kind: DrawnStep['kind'], ...parts: fc.Arbitrary<string | readonly string[]>[]) {
  return fc.tuple(...parts).map((drawn): DrawnStep => ({ kind, statements: drawn.flat() }));
}

const step = fc.oneof(
  { arbitrary: drawStep('whole', inTransaction, lastWords), weight: 4 },
  drawStep('own', ownTransaction),
  drawStep('own', ownTransaction, change, ownTransaction),
  drawStep('refused', some, refused, lastWords),
  drawStep('declared', some, fc.constant("SELECT 'VACUUM TABLE_NAME' \\gexec\n")),
);

const update = 'UPDATE TABLE_NAME SET n = n + 1000;\n';
const acrossSteps = fc.constantFrom(
  ['BEGIN;\n', update, 'ROLLBACK;\n'],
  [`BEGIN;\n${update}`, 'COMMIT;\n'],
  [`BEGIN;\n${update}COMMIT AND CHAIN;\n`, update, 'ROLLBACK;\n'],
  ['SET search_path = other;\n', update],
  [`${update}SELECT set_config('search_path', 'other', false);\n`, update],
  ['CREATE TEMP TABLE TABLE_NAME (n int);\n', update],
);

export const pages: fc.Arbitrary<DrawnPage> = fc.oneof(
  {
    arbitrary: fc
      .array(step, { minLength: 1, maxLength: 2 })
      // In one session of psql, `\q` would also end the steps below.
      .filter(
        (steps) =>
          !steps.slice(0, -1).some(({ statements }) => /\\q|semicolon/.test(`${statements}`)),
      )
      .map((steps) => ({ steps, needsOneConnection: false })),
    weight: 6,
  },
  acrossSteps.map((codes) => ({
    steps: codes.map((code): DrawnStep => ({ kind: 'own', statements: [code] })),
    needsOneConnection: true,
  })),
);

/** Each follows a step whose statements all succeed. `keeps` says whether a step that takes effect as a whole does so then. */
export const verdicts = [
  { below: '```text expect\nUPDATE 77\n```\n', outcome: 'fail', keeps: false },
  { below: writeTable('`UPDATE 77`', 'Continue'), outcome: 'fail', keeps: false },
  { below: writeTable('anything else', 'Stop: call the owner'), outcome: 'error', keeps: false },
  { below: writeTable('anything else', 'Continue'), outcome: 'pass', keeps: true },
] as const;

function writeTable(when: string, then: string): string {
  return `| If it reports | Then |\n| --- | --- |\n| \`UPDATE 78\` | Done |\n| ${when} | ${then} |\n`;
}

/** The server refuses the first two, and psql the others. */
export const failures = [
  'SELECT 1 / 0;\n',
  'SELEC 1;\n',
  "\\copy TABLE_NAME FROM 'missing'\n",
  'SELECT 1 WHERE false \\gset\n',
  '\\i missing\n',
];
