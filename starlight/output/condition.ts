// Says in one sentence what a step's output must be like. Returns HTML.

import type { Step } from '../../runner/index.ts';
import { useHtmlLabels } from '../labels/html.ts';
import { outputLabels } from '../labels/output.ts';
import { english, type Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';
import { inList } from '../text/list.ts';
import { elide, sampleJson, sampleLine } from './sample.ts';

/** More lines or fields are not listed one by one, except for those with a limit. */
const listedMax = 3;

/** Empty if the step expects nothing of its output. */
export function conditionOf({ expectations }: Step, wording: Wording = english): string {
  const t = useHtmlLabels(outputLabels, wording);
  const clauses = expectations.flatMap((each) => {
    if (!('stream' in each)) return [];
    const clause = clauseOf(each, wording);
    return each.stream === 'stderr' ? t('condition.stderr', { clause }) : clause;
  });
  return clauses.length > 0 ? t('condition.continue', { clauses: inList(clauses, wording) }) : '';
}

function clauseOf(
  expectation: Extract<Step['expectations'][number], { stream: string }>,
  wording: Wording,
): string {
  const t = useHtmlLabels(outputLabels, wording);
  switch (expectation.kind) {
    case 'text':
      return clauseOfText(expectation, wording);
    case 'absent': {
      const lines = expectation.lines.map(({ pieces }) =>
        code(sampleLine(pieces.map(elide), wording)),
      );
      return t('condition.hasNo', { text: inList(lines, wording, 'disjunction') });
    }
    case 'json': {
      const { pattern } = expectation;
      if (pattern.kind !== 'object' || pattern.members.length === 0)
        return t('condition.isLike', { text: code(sampleJson(pattern, wording)) });
      const fields = pattern.members.map(([key, value]) =>
        code(`${escapeHtml(key)}: ${sampleJson(value, wording)}`),
      );
      return t('condition.has', { text: some(fields, 'fields', wording) });
    }
    case 'jq':
    case 'regex':
      return t(`condition.${expectation.kind}`);
  }
}

function clauseOfText(
  expectation: Extract<Step['expectations'][number], { kind: 'text' }>,
  wording: Wording,
): string {
  const t = useHtmlLabels(outputLabels, wording);
  const lines = expectation.lines.flatMap((line) =>
    line.kind === 'pieces' && !['', '<any>'].includes(line.source.trim())
      ? code(sampleLine(line.pieces.map(elide), wording))
      : [],
  );
  const [text] = lines;
  if (text === undefined)
    return t(expectation.lines.length === 0 ? 'condition.empty' : 'condition.anything');
  if (expectation.isUnordered)
    return t('condition.hasUnordered', { text: some(lines, 'lines', wording) });
  const [first, last] = [expectation.lines[0]?.kind, expectation.lines.at(-1)?.kind];
  if (lines.length > 1 || last === 'any-lines')
    return t('condition.has', { text: some(lines, 'lines', wording) });
  return t(first === 'any-lines' ? 'condition.endsWith' : 'condition.is', { text });
}

function some(all: readonly string[], noun: 'lines' | 'fields', wording: Wording): string {
  if (all.length <= listedMax) return inList(all, wording);
  const t = useHtmlLabels(outputLabels, wording);
  const limited = all.filter((part) => /<var>[^<]*,/.test(part));
  const parts = t(`condition.${noun}`);
  return limited.length === 0
    ? parts
    : t('condition.limits', { parts, limits: inList(limited, wording) });
}

function code(html: string): string {
  return `<code>${html}</code>`;
}
