// `runbook-alert`: evaluates the team's own rules in its Prometheus, without their `for`.
import { setTimeout } from 'node:timers/promises';
import {
  describeLabels,
  findSource,
  findValue,
  isWanted,
  type Labels,
  narrowQuery,
} from '../alerts/expression.ts';
import { Prometheus, type Range, type Rule } from '../alerts/prometheus.ts';
import type { Server } from '../alerts/server.ts';
import { requireMeasured, type Source } from '../alerts/sources.ts';
import { findOnset } from '../alerts/trend.ts';
import { Unmeasured } from '../alerts/unmeasured.ts';
import { formatClock, joinNames } from '../evidence/words.ts';

export type Question = {
  readonly server: Server;
  readonly alerts: readonly string[];
  readonly labels: Labels;
};

export type AlertVerdict = { readonly isOver: boolean; readonly lines: readonly string[] };

/** A series for which the condition of a rule is true. */
type Match = { readonly rule: Rule; readonly labels: Labels };

const matchesMax = 5;
/** A rule is evaluated for the whole fleet, so the pause between two questions doubles up to the longer time. */
const pause = { firstMs: 1_000, longestMs: 16_000 };
const day: Range = { length: 86_400, step: 300 };
const hour: Range = { length: 3_600, step: 5 };

/** Throws `Unmeasured` if the condition is neither known to be true, nor to be over. */
export async function askAlerts(question: Question, wantsTrend: boolean): Promise<AlertVerdict> {
  const { labels } = question;
  const prometheus = new Prometheus(question.server);
  const rules = await readWantedRules(prometheus, question.alerts);
  const matches = await findMatches(prometheus, rules, labels);
  if (matches.length === 0) {
    const sources = await readSources(prometheus, rules, labels);
    prometheus.requireComplete();
    requireMeasured(sources, labels);
    const names = joinNames([...new Set(rules.map(({ name }) => name))]);
    return { isOver: true, lines: [`Prometheus finds that the condition is over for ${names}.`] };
  }
  const describe = async (match: Match): Promise<readonly string[]> => [
    `Prometheus finds the condition of ${match.rule.name} true${describeLabels(match.labels)}.`,
    ...(wantsTrend ? await describeTrend(prometheus, match, labels).catch(explainNoTrend) : []),
  ];
  const shown = await Promise.all(matches.slice(0, matchesMax).map(describe));
  const more = matches.length > matchesMax ? [`… and ${matches.length - matchesMax} more`] : [];
  return { isOver: false, lines: [...shown.flat(), ...more] };
}

/** Asks until the condition is over or the time is up, and tells `say` why it goes on. The last answer counts. */
export async function awaitEnd(
  question: Question,
  withinMs: number,
  say: (reason: string) => void,
): Promise<AlertVerdict> {
  const deadline = Date.now() + withinMs;
  let pauseMs = pause.firstMs;
  while (Date.now() < deadline) {
    try {
      const answer = await askAlerts(question, false);
      if (answer.isOver) return answer;
      say(answer.lines[0] ?? '');
    } catch (error) {
      if (!(error instanceof Unmeasured) || error.isLasting || Date.now() >= deadline) throw error;
      say(error.message);
    }
    await setTimeout(Math.max(0, Math.min(pauseMs, deadline - Date.now())));
    pauseMs = Math.min(2 * pauseMs, pause.longestMs);
  }
  return await askAlerts(question, false);
}

/** A team need not have every alert of a page. */
async function readWantedRules(
  prometheus: Prometheus,
  alerts: readonly string[],
): Promise<readonly Rule[]> {
  const rules = (await prometheus.readRules()).filter(({ name }) => alerts.includes(name));
  if (rules.length > 0) return rules;
  prometheus.requireComplete();
  throw new Unmeasured(
    `Prometheus has no rule for ${alerts.join(' or ')}`,
    'PROMETHEUS_URL must name the Prometheus that has sent the alert; if another ruler evaluates it, look there',
    true,
  );
}

async function findMatches(
  prometheus: Prometheus,
  rules: readonly Rule[],
  wanted: Labels,
): Promise<readonly Match[]> {
  const evaluate = async (rule: Rule): Promise<readonly Match[]> =>
    (await prometheus.readSeries(rule.query))
      .filter(({ labels }) => isWanted(labels, wanted))
      .map(({ labels }) => ({ rule, labels }));
  const all = (await Promise.all(rules.map(evaluate))).flat();
  // One alert often has a rule for each severity.
  const keyOf = ({ rule, labels }: Match): string => JSON.stringify([rule.name, labels]);
  return [...new Map(all.map((match) => [keyOf(match), match])).values()];
}

/** A rule also finds nothing if its exporter is down or leaves the series out, or if a label is misspelled. */
async function readSources(
  prometheus: Prometheus,
  rules: readonly Rule[],
  wanted: Labels,
): Promise<readonly Source[]> {
  const list = async (query: string): Promise<readonly Labels[]> =>
    (await prometheus.readSeries(query)).map(({ labels }) => labels);
  // A rule may replace a label of its series, such as `service`.
  const added = rules.flatMap(({ labels }) => Object.keys(labels));
  const read = async ({ name, query }: Rule): Promise<readonly Source[]> => {
    const source = findSource(query, wanted);
    if (source === undefined) return [];
    const seen = `group by (job, instance) (last_over_time(${source.selector}[1d]))`;
    const [current, targets, working, down, alerted] = await Promise.all([
      list(source.selector),
      list(seen),
      list(
        `${seen} and on (job, instance) up == 1 and on (job, instance) scrape_samples_scraped > 0`,
      ),
      list(`${seen} and on (job, instance) up == 0`),
      list(`last_over_time(ALERTS{alertname=${JSON.stringify(name)}}[1d])`),
    ]);
    const own = alerted
      .map((labels) => dropLabels(labels, added))
      .filter((labels) => isWanted(labels, wanted));
    return [{ metric: source.metric, current, targets, working, down, alerted: own }];
  };
  return (await Promise.all(rules.map(read))).flat();
}

function dropLabels(labels: Labels, names: readonly string[]): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !names.includes(name)));
}

function explainNoTrend(error: unknown): readonly string[] {
  if (error instanceof Unmeasured) return [`  There is no trend, because ${error.reason}.`];
  throw error;
}

async function describeTrend(
  prometheus: Prometheus,
  match: Match,
  wanted: Labels,
): Promise<readonly string[]> {
  const value = findValue(match.rule.query);
  if (value === undefined) return [];
  const query = narrowQuery(value.query, wanted);
  const read = async (range: Range) => {
    const all = await prometheus.readSeries(query, range);
    // A target that has got another label has left an older series behind, which also fits.
    const [closest] = all
      .filter(({ labels }) => isSameSeries(labels, match.labels))
      .toSorted((one, other) => Object.keys(other.labels).length - Object.keys(one.labels).length);
    const samples = closest?.samples ?? [];
    return { newest: samples.at(-1), onset: findOnset(samples, value.worse) };
  };
  const [{ newest, onset: ofDay }, { onset: ofHour }] = await Promise.all([read(day), read(hour)]);
  prometheus.requireComplete();
  if (newest === undefined) return [];
  const onset = ofDay && newest.at - ofDay.at > hour.length ? ofDay : (ofHour ?? ofDay);
  const now = `  The rule's value is ${formatValue(newest.value)}.`;
  if (onset === undefined) return [`${now} It has not been better in the last day.`];
  const time = `${formatClock(onset.at, newest.at)} UTC`;
  return [
    `${now} It was ${formatValue(onset.value)} at ${time}, and has been ${value.worse} since.`,
  ];
}

function isSameSeries(one: Labels, other: Labels): boolean {
  return Object.entries(one).every(([name, value]) => name === '__name__' || other[name] === value);
}

function formatValue(value: number): string {
  return String(Math.abs(value) < 100 ? Number(value.toPrecision(3)) : Math.round(value));
}
