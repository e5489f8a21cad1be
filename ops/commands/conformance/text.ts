// The result of `conformance` for a terminal. It ends with the totals, because the tables are long.
import { green, red, table, yellow } from '../../cli/output.ts';
import type { Dependent, Row, Summary } from './summary.ts';

const namedMax = 2;
const mostWantedMax = 5;

export function summaryText(summary: Summary): string {
  const { operations, metrics, commands, alerts, pages } = summary;
  const totals = [
    ...Object.entries({ operations, metrics }).map(([title, rows]) => {
      const there = rows.filter(({ state }) => state === 'ok' || state === 'present');
      const untried = there.filter(({ state }) => state === 'present').length;
      return `${there.length} of ${rows.length} ${title} are there${untried === 0 ? '' : `, ${untried} of them not tried`}`;
    }),
    ...Object.entries({ commands, alerts, pages }).map(
      ([title, rows]) =>
        `${rows.filter(({ state }) => state === 'works').length} of ${rows.length} ${title} have what they need`,
    ),
  ];
  return [
    findingsTable('OPERATION', operations),
    findingsTable('METRIC', metrics),
    findingsTable('ERROR WHEN', summary.errors),
    dependentsTable('COMMAND', commands),
    dependentsTable('ALERT', alerts),
    dependentsTable('PAGE', pages),
    ...mostWanted([...pages, ...alerts]),
    [
      'Not checked: how the server behaves under faults, and the program `engram` that some pages run on hosts',
      `${summary.errors.filter(({ state }) => state === 'ok').length} of ${summary.errors.length} errors that doctor relies on were seen; only --program tries any`,
      ...totals,
      verdictText(summary),
    ].join('\n'),
  ].join('\n\n');
}

function findingsTable(title: string, rows: readonly Row[]): string {
  return table(
    ['STATE', title, 'DETAIL'],
    rows.map(({ state, name, detail }) => [state.replace('-', ' '), name, detail]),
  );
}

function dependentsTable(title: string, rows: readonly Dependent[]): string {
  const detailOf = ({ lacks, unknown, untried }: Dependent): string => {
    if (lacks.length > 0) return `lacks ${some(lacks)}`;
    if (unknown.length > 0) return `needs ${some(unknown)}`;
    return untried.length > 0 ? `not tried: ${some(untried)}` : '';
  };
  return table(
    ['STATE', title, 'DETAIL'],
    rows.map((row) => [row.state, row.name, detailOf(row)]),
  );
}

function some(names: readonly string[]): string {
  const more = names.length - namedMax;
  return `${names.slice(0, namedMax).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Where to begin: what most pages and alerts lack. */
function mostWanted(rows: readonly Dependent[]): readonly string[] {
  const counts = [
    ...Map.groupBy(
      rows.flatMap(({ lacks }) => lacks),
      (name) => name,
    ),
  ]
    .map(([name, all]) => [name, all.length] as const)
    .sort((left, right) => right[1] - left[1]);
  return counts.length === 0
    ? []
    : [table(['MOST NEEDED', 'PAGES AND ALERTS'], counts.slice(0, mostWantedMax))];
}

function verdictText({ server, verdict, operations }: Summary): string {
  if (verdict === 'conforms') return green(`${server} conforms`);
  const isRefused = operations.some(({ refused }) => refused);
  const advice = isRefused
    ? '; it refused requests, so set ENGRAM_API_KEY to a key with more rights'
    : '';
  return verdict === 'differs'
    ? red(`${server} differs from the contract${advice}`)
    : yellow(`Could not tell whether ${server} conforms${advice}`);
}
