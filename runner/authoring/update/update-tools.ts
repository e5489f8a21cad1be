// The parser and matchers that the update phase uses.
import { judgeStep } from '../../judge/judge-step.ts';
import { comparePattern } from '../../judge/matchers/json-pattern.ts';
import { parseJson } from '../../judge/matchers/json-value.ts';
import { matchLine } from '../../judge/matchers/match-line.ts';
import { outputLines } from '../../judge/matchers/output-lines.ts';
import { pairRows } from '../../judge/matchers/pair-rows.ts';
import { rejectValue } from '../../judge/matchers/placeholder.ts';
import { decode } from '../../judge/printable.ts';
import { parseJsonSource } from '../../page/parse/json-source.ts';
import { parseRunbook } from '../../page/parse/parse-runbook.ts';
import { splitPlaceholders } from '../../page/parse/placeholder.ts';
import type { UpdateTools } from './rewrite/tools.ts';

/** `path` as in the page's report. */
export function createUpdateTools(path: string): UpdateTools {
  return {
    readPage: (text) => {
      const { runbook, diagnostics } = parseRunbook({ path, text });
      return diagnostics.some(({ severity }) => severity === 'error') ? undefined : runbook;
    },
    judge: judgeStep,
    outputLines,
    decode,
    isLiteral: (text) => {
      const { pieces, problems } = splitPlaceholders(text);
      if (problems.length > 0) return false;
      return pieces.map((piece) => (piece.kind === 'literal' ? piece.text : '')).join('') === text;
    },
    matchLine,
    pairRows,
    rejectValue,
    parseJsonSource,
    compareJson: (pattern, json, variables) => {
      const parsed = parseJson(json);
      if (parsed.kind === 'no-json') return undefined;
      return comparePattern(pattern, parsed.value, variables).problems.map(
        ({ message }) => message,
      );
    },
  };
}
