// Finds the data of a Kubernetes Secret in YAML or JSON. Its keys may have any name, so only the object's kind tells. Pure.
import { compileForm, locateGroups, type Span } from './spans.ts';

/** The members of one object, as far as they have been read. */
interface Members {
  readonly indent: number;
  isSecret: boolean;
  /** Its latest member is `data` or `stringData`. */
  isInData: boolean;
  readonly values: Span[];
}

/** Matches a line of a member. The groups are its indentation with the dash of a list, its key, and its value. */
const member = /^( *(?:- )?)(?:"?([\w.-]+)"?:(?: +|$))?(.*)$/dgm;
const secretKind = /\bkind\\?"?: ?\\?["']?Secret\b/;

export function findKubernetesData(text: string): readonly Span[] {
  if (!secretKind.test(text)) return [];
  return findInOneLine(text).concat(findIndented(text));
}

/** kubectl sorts the keys, so `kind` comes after `data`, and an object is judged when it has been read. */
function findIndented(text: string): readonly Span[] {
  const all: Members[] = [];
  let open: Members[] = [];
  for (const { 0: line, 1: margin = '', 2: key, 3: value = '', indices } of text.matchAll(member)) {
    if (line.trim() === '') continue;
    const indent = margin.length;
    const endsObject = margin.endsWith('- ') || line === '---';
    open = open.filter((each) => each.indent < indent || (each.indent === indent && !endsObject));

    const owner = open.find((each) => each.isInData && each.indent < indent);
    if (owner !== undefined) {
      owner.values.push(...locateValue(value, indices?.[3]?.[0] ?? 0));
      continue;
    }
    let members = open.find((each) => each.indent === indent);
    if (members === undefined) {
      members = { indent, isSecret: false, isInData: false, values: [] };
      open.push(members);
      all.push(members);
    }
    members.isInData = key === 'data' || key === 'stringData';
    if (key === 'kind') members.isSecret = /^["']?Secret\b/.test(value);
  }
  return all.flatMap(({ isSecret, values }) => (isSecret ? values : []));
}

/** Leaves out the quotes and the comma, and the mark of a text that follows in the next lines. */
function locateValue(value: string, start: number): readonly Span[] {
  if (/^[|>][+-]?$/.test(value)) return [];
  const quoted = /^(["'])(.*)\1,?$/.exec(value)?.[2];
  const from = quoted === undefined ? start : start + 1;
  const { length } = quoted ?? value;
  return length === 0 ? [] : [{ from, to: from + length }];
}

/** Matches the members of `data` in compact JSON, such as the annotation of `kubectl apply`, which may be in a string. Only a Secret has `stringData`. */
const compactData = compileForm(
  /"stringData\\?":\{([^{}\n]+)\}|"data\\?":\{([^{}\n]+)\}(?=(?:,\\?"immutable\\?":\w+)?,\\?"kind\\?":\\?"Secret\b)/,
);
const compactValue = compileForm(/":\\?"((?:[^"\\]|\\[^"])+)/);

function findInOneLine(text: string): readonly Span[] {
  return locateGroups(compactData, text).flatMap((data) =>
    locateGroups(compactValue, text.slice(data.from, data.to)).map(({ from, to }) => ({
      from: data.from + from,
      to: data.from + to,
    })),
  );
}
