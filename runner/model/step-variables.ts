// The shell variables that a step sets and uses, as far as its text shows.

import type { Step } from './runbook.ts';

const assignment = /(?:^|[\s;&|({])([A-Za-z_]\w*)\+?=/g;
const use = /\$(?:\{[#!]?([A-Za-z_]\w*)(:?[-+=])?|([A-Za-z_]\w*))/g;

/** Names that the code may set. It may be wrong about quotes and here-documents. */
export function assignedNames(code: string): readonly string[] {
  return [...new Set([...code.matchAll(assignment)].flatMap(([, name]) => name ?? []))];
}

/** For example `read -r OLD < limit`, `printf -v OLD %s 1`, `declare -A OLD` or `for OLD in *`. */
const otherAssignment = /\b(?:read|mapfile|readarray|printf -v|declare|typeset|for)\s[^;&|<\n]*/g;

/** Also the variables that a builtin or a loop sets, and arrays that get an item, as in `OLD[$file]=…`. */
export function mayAssign(code: string, name: string): boolean {
  if (assignedNames(code).includes(name)) return true;
  if (new RegExp(`(?:^|[\\s;&|(])${name}\\[.*\\]\\+?=`).test(code)) return true;
  return (code.match(otherAssignment) ?? []).some((text) => text.split(/\s+/).includes(name));
}

/** For example `export A=1 B`, `declare -x A=1` or `unset A`. */
const environmentChange = /\b(?:export|unset|(?:declare|typeset) -\w*x\w*)\s([^;&|\n]*)/g;

/** Names that the code puts into the environment of programs, or takes out of it. */
export function exportedNames(code: string): readonly string[] {
  return [...code.matchAll(environmentChange)].flatMap(([, text = '']) => {
    const words = text.replaceAll(/"[^"]*"|'[^']*'|\$\([^)]*\)?/g, '').split(/\s+/);
    return words.flatMap((word) => /^([A-Za-z_]\w*)(?:=|$)/.exec(word)?.[1] ?? []);
  });
}

/** What the step captures or assigns, what the rows of its decision capture, and the elements of its loops. */
export function namesSetBy({
  captures,
  code,
  language,
  decision,
  each = [],
}: Step): readonly string[] {
  return [
    ...captures,
    ...(decision?.rows ?? []).flatMap((row) => row.captures),
    ...each.flatMap(({ element, only }) => (only === undefined ? element : [])),
    ...(language === 'shell' ? assignedNames(code) : []),
  ];
}

export interface VariableUse {
  readonly name: string;
  /** As in `${NAME:-other}`. */
  readonly hasFallback: boolean;
}

export function variablesUsedBy(step: Step): readonly VariableUse[] {
  const { code, command = '', language, each = [], sql } = step;
  const forShell = language === 'sql' ? command : `${code}\n${command}`;
  return [
    ...each.map(({ list }) => ({ name: list, hasFallback: false })),
    ...(sql?.values ?? []),
    ...[...forShell.matchAll(use)].map(([, braced, fallback, bare]) => ({
      name: braced ?? bare ?? '',
      hasFallback: fallback !== undefined,
    })),
  ];
}

/** Every scenario of a page asks about the same steps. */
const neededNames = new WeakMap<Step, readonly string[]>();

/** Also the variables that its expectations and its decision compare with. */
export function namesNeededBy(step: Step): readonly string[] {
  const names = neededNames.get(step) ?? findNeededNames(step);
  neededNames.set(step, names);
  return names;
}

function findNeededNames(step: Step): readonly string[] {
  const texts = [
    ...step.expectations.map((each) => ('source' in each ? each.source : '')),
    ...(step.decision?.rows ?? []).map(({ cells }) => cells[0] ?? ''),
  ];
  const compared = texts.flatMap((text) => [...text.matchAll(/<[^<>\n]*\$([A-Z][A-Z0-9_]*)/g)]);
  const used = variablesUsedBy(step).map(({ name }) => name);
  return [...new Set([...used, ...compared.map(([, name = '']) => name)])];
}

/** Returns the definitions of the functions that the code names, and of those that they name in turn. */
export function listCalledFunctions(
  code: string,
  functions: ReadonlyMap<string, string>,
): readonly string[] {
  const texts = new Set([code]);
  for (const text of texts)
    for (const word of text.split(/[\s;&|()`"']+/)) texts.add(functions.get(word) ?? code);
  return [...texts].slice(1);
}
