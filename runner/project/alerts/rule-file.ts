// The alerts in the text of a Prometheus rule file or of Kubernetes `PrometheusRule` objects, with their positions.
import { type Document, isCollection, isNode, LineCounter, parseAllDocuments, visit } from 'yaml';
import type { SourceSpan } from '../../model/source.ts';
import { spanInLine } from '../../page/parse/source-text.ts';

export interface AlertRule {
  readonly name: string;
  /** PromQL, without surrounding white space. */
  readonly expression: string;
  /** Its `for`, as written; `0s` if it has none. */
  readonly pendingFor: string;
  readonly severity: string | undefined;
  readonly summary: string | undefined;
  readonly description: string | undefined;
  readonly runbookUrl: string | undefined;
  readonly dashboardUrl: string | undefined;
}

export interface LocatedRule {
  readonly rule: AlertRule;
  readonly nameSpan: SourceSpan;
  /** That of the name, if the rule has no `runbook_url` of its own. */
  readonly urlSpan: SourceSpan;
  /** The annotation that has the link. */
  readonly urlKey: string;
  /** Another place with a URL, such as `labels.wiki`. */
  readonly otherLink: string | undefined;
  readonly isGrafana: boolean;
}

export interface RuleFile {
  readonly rules: readonly LocatedRule[];
  /** Prometheus does not know these, so only their links matter. */
  readonly grafanaRules: readonly LocatedRule[];
  /** The parser's message, if the text is not YAML. */
  readonly syntaxError?: string | undefined;
  /** Why `rules` may be incomplete. */
  readonly problem?: { readonly reason: string; readonly span: SourceSpan };
}

type Path = readonly (string | number)[];

export function parseRuleFile(text: string): RuleFile {
  const file = parseStrictly(text);
  if (file.syntaxError === undefined) return file;
  const lenient = parseStrictly(indentWrappedText(text));
  return lenient.syntaxError === undefined ? lenient : file;
}

/** Prometheus accepts quoted text whose later lines are not indented enough for YAML. Every line keeps its number. */
function indentWrappedText(text: string): string {
  // A key or a dash, and then a whole value in single or double quotes.
  const quotedValue =
    /^([ -]*(?:[\w.-]+: +|- +))('(?:[^']|'')*'|"(?:[^"\\]|\\[\s\S])*")(?=[ \r]*(?:#.*)?$)/gm;
  return text.replaceAll(
    quotedValue,
    (_, start: string, value: string) =>
      start + value.replaceAll('\n', `\n${' '.repeat(start.length)}`),
  );
}

function parseStrictly(text: string): RuleFile {
  const lineCounter = new LineCounter();
  const spanAt = (start: number, end = start + 1): SourceSpan => {
    const { line, col } = lineCounter.linePos(start);
    return spanInLine(line, col, text.slice(start, end).search(/$/m));
  };
  const documents: readonly Document[] = parseAllDocuments(text, {
    lineCounter,
    merge: true,
    logLevel: 'error',
  });
  const [error] = documents.flatMap(({ errors }) => errors);
  const syntaxError = error?.message.replace(/:?\n.*/s, '');
  const all = error ? [] : documents.flatMap((document) => rulesIn(document, spanAt));
  const rules = all.filter(({ isGrafana }) => !isGrafana);
  const grafanaRules = all.filter(({ isGrafana }) => isGrafana);
  const incomplete = (reason: string, offset: number): RuleFile => ({
    rules,
    grafanaRules,
    syntaxError,
    problem: { reason, span: spanAt(offset) },
  });

  const template = templateOffset(text, documents);
  if (template !== undefined) return incomplete('it is a template, so render it first', template);
  if (error) return incomplete(`it is not valid YAML (${syntaxError})`, error.pos[0]);
  const names = new Set(rules.map(({ rule }) => rule.name));
  const missed = [...text.matchAll(/- +["']?alert["']?: +["']?(\w+)["']?\r?$/gm)].find(
    ({ 1: name = '', index }) =>
      !names.has(name) && !text.slice(text.lastIndexOf('\n', index) + 1, index).includes('#'),
  );
  return missed
    ? incomplete(`\`${missed[1]}\` is outside \`groups\` and \`spec.groups\``, missed.index)
    : { rules, grafanaRules };
}

/** Prometheus has templates too, but only inside strings, and without Helm's objects. */
function templateOffset(text: string, documents: readonly Document[]): number | undefined {
  let offset = /\{\{[^{}\n]*\.(?:Values|Release|Chart)\./.exec(text)?.index;
  for (const document of documents)
    visit(document, {
      Pair(_, { key }) {
        // To YAML, `{{ x }}` is a map whose key is a map.
        if (isCollection(key)) offset ??= key.range?.[0];
      },
    });
  return offset;
}

function rulesIn(
  document: Document,
  spanAt: (start: number, end: number) => SourceSpan,
): readonly LocatedRule[] {
  const spanOf = (path: Path): SourceSpan | undefined => {
    const node = document.getIn(path, true);
    return isNode(node) && node.range ? spanAt(node.range[0], node.range[1]) : undefined;
  };
  const below = (value: unknown, path: Path): readonly LocatedRule[] => {
    if (path.at(-2) === 'rules') {
      const alert = path.at(-4) === 'groups' ? fieldOf(value, 'alert') : undefined;
      const name = alert ?? fieldOf(fieldOf(value, 'grafana_alert') ?? value, 'title');
      const urlKey = findUrlKey(fieldOf(value, 'annotations'));
      const nameSpan = spanOf([...path, 'alert']) ?? spanOf(path) ?? spanAt(0, 1);
      const urlSpan = spanOf([...path, 'annotations', urlKey]) ?? nameSpan;
      const facts = { otherLink: findOtherLink(value), isGrafana: alert === undefined };
      return alertOf(value, name, urlKey).map((rule) => ({
        rule,
        nameSpan,
        urlSpan,
        urlKey,
        ...facts,
      }));
    }
    const spec = fieldOf(value, 'spec');
    if (spec !== undefined) return below(spec, [...path, 'spec']);
    return ['items', 'groups', 'rules'].flatMap((key) =>
      listOf(value, key).flatMap((each, index) => below(each, [...path, key, index])),
    );
  };
  return below(document.toJS({ maxAliasCount: 10_000 }), []);
}

function findUrlKey(annotations: unknown): string {
  const others = Object.keys(annotations ?? {}).filter((key) =>
    /^(?:run|play)[-_]?book[-_]?(?:url|link)?$/i.test(key),
  );
  return ['runbook_url', ...others].find((key) => textOf(annotations, key)) ?? 'runbook_url';
}

function findOtherLink(rule: unknown): string | undefined {
  return ['annotations', 'labels'].flatMap((part) =>
    Object.entries(fieldOf(rule, part) ?? {})
      .filter(([key, text]) => !/dashboard/i.test(key) && /https?:\/\//.test(`${text}`))
      .map(([key]) => `${part}.${key}`),
  )[0];
}

function alertOf(rule: unknown, name: unknown, urlKey: string): readonly AlertRule[] {
  if (typeof name !== 'string') return [];
  const annotations = fieldOf(rule, 'annotations');
  return [
    {
      name,
      expression: textOf(rule, 'expr') ?? '',
      pendingFor: textOf(rule, 'for') ?? '0s',
      severity: textOf(fieldOf(rule, 'labels'), 'severity'),
      summary: textOf(annotations, 'summary'),
      description: textOf(annotations, 'description'),
      runbookUrl: textOf(annotations, urlKey),
      dashboardUrl: textOf(annotations, 'dashboard_url'),
    },
  ];
}

function textOf(value: unknown, key: string): string | undefined {
  const found = fieldOf(value, key);
  return typeof found === 'string' || typeof found === 'number' ? `${found}`.trim() : undefined;
}

function listOf(value: unknown, key: string): readonly unknown[] {
  const found = fieldOf(value, key);
  return Array.isArray(found) ? found : [];
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}
