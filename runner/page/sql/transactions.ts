// Works out which transactions an SQL step has.
import type { Node } from 'libpg-query';
import { listExecuted, readOption } from './effects.ts';
import { findNodes } from './parser.ts';
import type { PsqlCommand, SqlScript, SqlStatement } from './script.ts';

/** `commit` includes `PREPARE TRANSACTION`, after which the transaction outlives its session. */
export function readControl({ node }: SqlStatement): 'begin' | 'commit' | 'rollback' | undefined {
  if (node === undefined || !('TransactionStmt' in node)) return undefined;
  switch (node.TransactionStmt.kind) {
    case 'TRANS_STMT_BEGIN':
    case 'TRANS_STMT_START':
      return 'begin';
    case 'TRANS_STMT_COMMIT':
    case 'TRANS_STMT_PREPARE':
      return 'commit';
    case 'TRANS_STMT_ROLLBACK':
      return 'rollback';
    default:
      return undefined;
  }
}

/** Returns whether PostgreSQL refuses the statement inside a transaction. */
export function refusesTransaction(statement: SqlStatement): boolean {
  const { node } = statement;
  return node !== undefined && (isRefused(node) || listExecuted(statement).commits);
}

const alwaysRefused = new Set([
  'AlterSystemStmt',
  'CreatedbStmt',
  'CreateTableSpaceStmt',
  'DropdbStmt',
  'DropSubscriptionStmt',
  'DropTableSpaceStmt',
]);

function isRefused(node: Node): boolean {
  if ('VacuumStmt' in node) return node.VacuumStmt.is_vacuumcmd === true;
  if ('IndexStmt' in node) return node.IndexStmt.concurrent === true;
  if ('DropStmt' in node) return node.DropStmt.concurrent === true;
  if ('ClusterStmt' in node) return node.ClusterStmt.relation === undefined;
  if ('DiscardStmt' in node) return node.DiscardStmt.target === 'DISCARD_ALL';
  if ('TransactionStmt' in node) return `${node.TransactionStmt.kind}`.endsWith('_PREPARED');
  if ('AlterTableStmt' in node)
    return findNodes(node, 'PartitionCmd').some(({ concurrent }) => concurrent);
  if ('AlterDatabaseStmt' in node)
    return readOption(node.AlterDatabaseStmt.options, 'tablespace') !== undefined;
  if ('ReindexStmt' in node) {
    const { relation, params } = node.ReindexStmt;
    return relation === undefined || readOption(params, 'concurrently') === true;
  }
  return Object.keys(node).some((type) => alwaysRefused.has(type)) || reachesPublisher(node);
}

/** What a subscription does on the other server cannot be rolled back. */
function reachesPublisher(node: Node): boolean {
  if ('CreateSubscriptionStmt' in node) {
    const { options } = node.CreateSubscriptionStmt;
    return readOption(options, 'create_slot') ?? readOption(options, 'connect') ?? true;
  }
  if (!('AlterSubscriptionStmt' in node)) return false;
  const { kind = '', options } = node.AlterSubscriptionStmt;
  if (/_(?:REFRESH|PUBLICATION)$/.test(kind)) return readOption(options, 'refresh') ?? true;
  return (
    readOption(options, 'failover') !== undefined || readOption(options, 'two_phase') === false
  );
}

function isQuit(part: SqlStatement | PsqlCommand): boolean {
  return part.kind === 'command' && (part.name === 'q' || part.name === 'quit');
}

/**
 * Returns where the runner can last hold back each `COMMIT` and `\q`. Inside `\if` or `\restrict`, psql may not execute the
 * command with which it says that it has come so far, so the place is before those.
 */
export function listCommitPlaces({ parts }: SqlScript): readonly number[] {
  const places = new Set<number>();
  const blocks: number[] = [];
  for (const part of parts) {
    const name = part.kind === 'command' ? part.name : readControl(part);
    if (name === 'if' || name === 'restrict') blocks.push(part.start);
    if (name === 'endif' || name === 'unrestrict') blocks.pop();
    if (name === 'commit' || isQuit(part)) places.add(blocks[0] ?? part.start);
  }
  return [...places];
}

export interface Course {
  /** A `BEGIN` whose transaction may still be open when the step ends. */
  readonly leftOpen: SqlStatement | undefined;
  /** The statements that run while the step has no transaction of its own. */
  readonly outside: readonly SqlStatement[];
  /** An `\if` that has no `\endif`. */
  readonly openCondition: PsqlCommand | undefined;
}

/** Each state that a step may be in: the `BEGIN` of its open transaction, or none. */
type States = readonly (SqlStatement | undefined)[];

interface Condition {
  readonly command: PsqlCommand;
  /** The states in which the next branch begins. After `\else`, there is none. */
  readonly before: States;
  readonly after: States;
}

/** Follows a step's own transactions through each branch of its conditions. */
export function followTransactions({ parts }: SqlScript): Course {
  const outside: SqlStatement[] = [];
  const conditions: Condition[] = [];
  const atEnd: States[] = [];
  let states: States = [undefined];
  for (const part of parts) {
    if (isQuit(part)) {
      atEnd.push(states);
      states = [];
    } else if (part.kind === 'command') {
      states = followCondition(part, states, conditions);
    } else {
      if (states.length > 0 && !states.some(Boolean)) outside.push(part);
      states = states.map((open) => followStatement(part, open));
    }
  }
  return {
    leftOpen: [...atEnd.flat(), ...states].find(Boolean),
    outside,
    openCondition: conditions[0]?.command,
  };
}

function followStatement(statement: SqlStatement, open: States[number]): States[number] {
  const control = readControl(statement);
  if (control === undefined) return open;
  if (control === 'begin') return open ?? statement;
  return findNodes(statement.node, 'TransactionStmt')[0]?.chain ? open : undefined;
}

/** Updates the open conditions, and returns the states after the command. */
function followCondition(command: PsqlCommand, states: States, conditions: Condition[]): States {
  const { name } = command;
  if (name === 'if') conditions.push({ command, before: states, after: [] });
  const condition = ['elif', 'else', 'endif'].includes(name) ? conditions.pop() : undefined;
  if (condition === undefined) return states;
  const { before } = condition;
  const after = [...condition.after, ...states];
  if (name === 'endif') return [...new Set([...before, ...after])];
  conditions.push({ ...condition, before: name === 'else' ? [] : before, after });
  return before;
}
