// Statements that change a database, in the arguments or the input of its client. They are found by their words, because
// they may be in any dialect and have the variables of a shell. `postgresql.ts` asks the parser about an SQL step.
import type { RecognisedChange } from '../../../model/runbook.ts';
import { changingFunction } from '../../sql/outside-effects.ts';
import { optionValue } from '../shell/inner-commands.ts';
import { destructive, gravest, mutating, type Recogniser } from './change.ts';

export const databaseClients =
  /^(?:psql|mysql|mariadb|sqlite3|cqlsh|clickhouse(?:-client)?|cockroach|sqlcmd|sqlplus|duckdb|trino|snowsql|bq|influx)$/;

const destroys = /^(?:drop\s+(?:table|database|schema|keyspace)\b|truncate(?=\s))/i;
const changes =
  /^(?:insert\s+(?:into|ignore|or)|replace\s+into|merge\s+into|upsert\s+into|delete\s+from|update(?=\s[^;]*\sset\s)|(?:create|alter|drop|rename)(?=\s+(?!temp))|(?:grant|revoke|call|kill|flush|purge|optimize|refresh|reindex|repack|cluster)(?=\s)|vacuum|copy(?=\s+[^\s(]+(?:\s*\([^)]*\))?\s+from\s)|load\s+data|set\s+(?:global|persist)|(?:start|stop|reset)\s+(?:slave|replica|master)|change\s+(?:master|replication))\b/i;
/** Files are not read, but these names say enough. */
const loadedFile = /dump|backup|restore|migrat|schema|seed|\.gz\b/i;
const mongoDestroys = /\.(drop|dropDatabase)\(/;
const mongoChanges =
  /\.((?:insert|update|delete|replace)(?:One|Many)?|remove|findOneAnd\w+|bulkWrite|(?:create|drop)(?:Index|User)\w*|stepDown|reconfig|shutdownServer|killOp)\(/;

export const databaseChange: Recogniser = ({ name, args, input, source }) => {
  // The statement may be attached to its option: `-e"…"`, `--command=…`.
  const texts = [
    ...args.map(({ text }) => text.replace(/^--[\w-]+=|^-[a-zA-Z]*?[ceq](?=\w+\s)/, '')),
    ...input.map(({ text }) => text),
  ];
  if (databaseClients.test(name)) {
    const file = source ?? optionValue(args, /^(?:-f|--file)$/)?.text ?? '';
    const loads = input.length === 0 && loadedFile.test(file);
    return gravest([...texts.map(statementChange), loads ? mutating(`${name} < …`) : undefined]);
  }
  if (name !== 'mongo' && name !== 'mongosh') return undefined;
  const script = texts.join('\n');
  const dropped = mongoDestroys.exec(script)?.[1];
  if (dropped !== undefined) return destructive(`${name} ${dropped}`);
  const changed = mongoChanges.exec(script)?.[1];
  return changed === undefined ? undefined : mutating(`${name} ${changed}`);
};

/** The gravest change among SQL statements. Strings and comments do not count. */
export function statementChange(sql: string): RecognisedChange | undefined {
  const bare = sql.replaceAll(
    /'[^']*'|--\s[^\n]*|^\s*--[^\n]*|\/\*.*?\*\/|^\s*\\(?!copy).*?$/gms,
    ' ',
  );
  const found = bare.split(';').flatMap((whole) => {
    const statement = whole.trim().replace(/^(?:\\|explain\s+\(?analyze\b[^\s]*\s+)/i, '');
    // `WITH gone AS (DELETE …) …`, and the body of `DO $$ BEGIN … $$`.
    const isNested = /^(?:with|do|begin)\b/i.test(statement);
    const parts = isNested ? statement.split(/[()]|\b(?:begin|then|loop)\b/i) : [statement];
    return parts.map((part) => {
      const destroyed = destroys.exec(part.trim())?.[0];
      if (destroyed !== undefined) return destructive(keywords(destroyed));
      const changed = changes.exec(part.trim())?.[0];
      return changed === undefined ? undefined : mutating(keywords(changed));
    });
  });
  const called = bare.match(/\w+(?=\s*\()/g)?.find((name) => changingFunction.test(name));
  return gravest([...found, called === undefined ? undefined : mutating(called)]);
}

function keywords(text: string): string {
  return text.toUpperCase().replaceAll(/\s+/g, ' ');
}
