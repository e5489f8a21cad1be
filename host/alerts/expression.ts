// What the expression of an alerting rule measures, and where its samples come from. The functions are pure.
import { parser } from '@prometheus-io/lezer-promql';
import { quoteText } from '../model/mask.ts';

type Node = ReturnType<typeof parser.parse>['topNode'];

export type Labels = Readonly<Record<string, string>>;

/** The expression that a rule compares with its threshold. */
export type Value = { readonly query: string; readonly worse: 'higher' | 'lower' };

/**
 * Returns what the first condition of a rule compares with a number. There is none if the rule asks for a state, as
 * `up == 0` does, or compares two metrics.
 */
export function findValue(rule: string): Value | undefined {
  const visit = (node: Node | null): Value | undefined => {
    const left = node?.firstChild;
    if (!node || !left || !['PromQL', 'ParenExpr', 'BinaryExpr'].includes(node.name))
      return undefined;
    // In a chain such as `used / hard > 0.9 < 1`, the first comparison has the threshold.
    return visit(left) ?? readComparison(rule, node);
  };
  return visit(parser.parse(rule).topNode);
}

function readComparison(rule: string, node: Node): Value | undefined {
  const [left, right] = [node.firstChild, node.lastChild].map((side) =>
    rule.slice(side?.from, side?.to),
  );
  if (left === undefined || right === undefined || isNumber(left) === isNumber(right))
    return undefined;
  const isAbove = node.getChild('Gtr') ?? node.getChild('Gte');
  const isBelow = node.getChild('Lss') ?? node.getChild('Lte');
  if (isNumber(left) && (isAbove || isBelow))
    return { query: right, worse: isAbove ? 'lower' : 'higher' };
  if (isAbove || isBelow) return { query: left, worse: isAbove ? 'higher' : 'lower' };
  // A share that has reached the whole, as in `used / hard == 1`.
  const isFull = node.getChild('Eql') && right === '1' && isQuotient(node.firstChild);
  return isFull ? { query: left, worse: 'higher' } : undefined;
}

function isNumber(query: string): boolean {
  return findFirstSelector(query) === undefined;
}

function isQuotient(node: Node | null): boolean {
  if (node?.name === 'ParenExpr') return isQuotient(node.firstChild);
  return Boolean(node?.getChild('Div'));
}

/** Returns the first selector, for only the series with these labels, and the name of its metric. */
export function findSource(rule: string, labels: Labels) {
  const node = findFirstSelector(rule);
  return node && { metric: readMetric(rule, node), selector: narrowSelector(rule, node, labels) };
}

/** Narrows the first selector, so that Prometheus does not compute the value for a whole fleet. */
export function narrowQuery(query: string, labels: Labels): string {
  const node = findFirstSelector(query);
  if (node === undefined) return query;
  return query.slice(0, node.from) + narrowSelector(query, node, labels) + query.slice(node.to);
}

function findFirstSelector(query: string): Node | undefined {
  const found: Node[] = [];
  parser.parse(query).iterate({
    enter: ({ name, node }) => {
      if (name === 'VectorSelector') found.push(node);
    },
  });
  return found[0];
}

function readMetric(query: string, selector: Node): string {
  const name = selector.getChild('Identifier');
  return name ? query.slice(name.from, name.to) : '';
}

function narrowSelector(query: string, node: Node, labels: Labels): string {
  const read = ({ from, to }: Node): string => query.slice(from, to);
  const metric = readMetric(query, node);
  const own = node.getChildren('LabelMatchers').map((all) => read(all).slice(1, -1).trim());
  const added = Object.entries(labels).map(
    ([name, value]) => `${name}=~${JSON.stringify(writePattern(name, value))}`,
  );
  return `${metric}{${[...added, ...own].filter((matchers) => matchers !== '').join(',')}}`;
}

/** A page knows a host by its name, and Prometheus by its name and the exporter's port, as in `[fd00::1]:9100`. */
function writePattern(name: string, value: string): string {
  const literal = value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return name === 'instance' ? `(${literal}|\\[${literal}\\])(:[0-9]+)?` : literal;
}

/** A label that the rule has aggregated away rules nothing out. */
export function isWanted(series: Labels, labels: Labels): boolean {
  return Object.entries(labels).every(([name, value]) => {
    const found = series[name];
    return found === undefined || new RegExp(`^${writePattern(name, value)}$`).test(found);
  });
}

/** Returns words such as ` for instance=web-1 job=node`, or nothing without labels. */
export function describeLabels(labels: Labels): string {
  const pairs = Object.entries(labels)
    .filter(([name]) => !['__name__', 'alertname', 'alertstate'].includes(name))
    .map(([name, value]) => `${name}=${value}`);
  return pairs.length === 0 ? '' : ` for ${quoteText(pairs.join(' '))}`;
}
