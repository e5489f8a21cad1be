// The shell variables that a step sets and uses, as far as its text shows.
import type { Step } from './runbook.ts';

const assignment = /(?:^|[\s;&|({])([A-Za-z_]\w*)\+?=/g;
const use = /\$(?:\{[#!]?([A-Za-z_]\w*)(:?[-+=])?|([A-Za-z_]\w*))/g;

/** Names that the code may set. It may be wrong about quotes and here-documents. */
export function assignedNames(code: string): readonly string[] {
  return [...new Set([...code.matchAll(assignment)].flatMap(([, name]) => name ?? []))];
}

/** What the step captures or assigns. */
export function namesSetBy({ captures, code, language }: Step): readonly string[] {
  return [...captures, ...(language === 'shell' ? assignedNames(code) : [])];
}

export interface VariableUse {
  readonly name: string;
  /** As in `${NAME:-other}`. */
  readonly hasFallback: boolean;
}

export function variablesUsedBy({ code }: Step): readonly VariableUse[] {
  return [...code.matchAll(use)].map(([, braced, fallback, bare]) => ({
    name: braced ?? bare ?? '',
    hasFallback: fallback !== undefined,
  }));
}
