// Says in one sentence what a step's output must be like. Returns HTML.
import type { Step } from '../../runner/index.ts';
import { escapeHtml } from '../text/html.ts';
import { inList } from '../text/list.ts';
import { sampleJson, sampleLine } from './sample.ts';

/** More lines or fields are not listed one by one, except for those with a limit. */
const listedMax = 3;

/** Empty if the step expects nothing of its output. */
export function conditionOf({ expectations, decision }: Step): string {
  const clauses = expectations.flatMap((each) =>
    'stream' in each ? clauseOf(each) + (each.stream === 'stderr' ? ' on standard error' : '') : [],
  );
  if (clauses.length > 0) return `Continue if your output ${inList(clauses)}.`;
  return decision === undefined
    ? ''
    : 'Your output may differ: follow the first row below that fits it.';
}

function clauseOf(expectation: Extract<Step['expectations'][number], { stream: string }>): string {
  switch (expectation.kind) {
    case 'text': {
      const lines = expectation.lines.flatMap((line) =>
        line.kind === 'pieces' && line.source.trim() !== '' ? code(sampleLine(line.pieces)) : [],
      );
      if (lines.length === 0) return expectation.lines.length === 0 ? 'is empty' : 'shows anything';
      const [first, last] = [expectation.lines[0]?.kind, expectation.lines.at(-1)?.kind];
      if (lines.length > 1 || last === 'any-lines') return `has ${some(lines, 'lines')}`;
      return `${first === 'any-lines' ? 'ends with' : 'is'} ${lines[0]}`;
    }
    case 'absent':
      return `has no ${expectation.lines.map(({ pieces }) => code(sampleLine(pieces))).join(' or ')}`;
    case 'json': {
      const { pattern } = expectation;
      if (pattern.kind !== 'object' || pattern.members.length === 0)
        return `is like ${code(sampleJson(pattern))}`;
      return `has ${some(
        pattern.members.map(([key, value]) => code(`${escapeHtml(key)}: ${sampleJson(value)}`)),
        'fields',
      )}`;
    }
    case 'jq':
      return 'passes the jq filters of the exact condition';
    case 'regex':
      return 'matches the pattern of the exact condition';
  }
}

function some(parts: readonly string[], noun: string): string {
  if (parts.length <= listedMax) return inList(parts);
  const limited = parts.filter((part) => /<var>[^<]*,/.test(part));
  return `${noun} like these${limited.length === 0 ? '' : `, with ${inList(limited)}`}`;
}

function code(html: string): string {
  return `<code>${html}</code>`;
}
