// Reads rules and samples through the HTTP API of Prometheus.
import * as z from 'zod/mini';
import { quoteText } from '../model/mask.ts';
import type { Labels } from './expression.ts';
import type { Server } from './server.ts';
import type { Sample } from './trend.ts';
import { Unmeasured } from './unmeasured.ts';

/** `labels` are those that the rule gives its alerts. */
export type Rule = { readonly name: string; readonly query: string; readonly labels: Labels };
export type Series = { readonly labels: Labels; readonly samples: readonly Sample[] };

/** Both are seconds. The range ends now. */
export type Range = { readonly length: number; readonly step: number };

/** The time for all requests of one question, so that it ends well within the default limit of a step. */
const timeoutMs = 40_000;

const rule = z.object({
  name: z.string(),
  query: z.string(),
  labels: z.nullish(z.record(z.string(), z.string())),
});
const rulesAnswer = z.object({
  data: z.object({ groups: z.array(z.object({ rules: z.array(rule) })) }),
});
const sample = z.tuple([z.number(), z.string()]);
const series = z.object({
  metric: z.record(z.string(), z.string()),
  value: z.optional(sample),
  values: z.optional(z.array(sample)),
});
const seriesAnswer = z.object({ data: z.object({ result: z.array(series) }) });
const errorAnswer = z.object({ error: z.string() });
/** Thanos and Mimir mark a partial answer with warnings, and VictoriaMetrics with `isPartial`. */
const remarks = z.object({
  warnings: z.nullish(z.array(z.string())),
  isPartial: z.optional(z.boolean()),
});

/** The requests of one question. They share a time limit, and remember whether any answer was partial. */
export class Prometheus {
  readonly #server: Server;
  readonly #signal = AbortSignal.timeout(timeoutMs);
  #warning: string | undefined;

  constructor(server: Server) {
    this.#server = server;
  }

  async readRules(): Promise<readonly Rule[]> {
    const { data } = await this.#ask('rules', { type: 'alert' }, rulesAnswer);
    const all = data.groups.flatMap(({ rules }) => rules);
    return all.map(({ name, query, labels }) => ({ name, query, labels: labels ?? {} }));
  }

  async readSeries(query: string, range?: Range): Promise<readonly Series[]> {
    const end = Date.now() / 1_000;
    const times = range && { start: `${end - range.length}`, end: `${end}`, step: `${range.step}` };
    const path = range ? 'query_range' : 'query';
    const { data } = await this.#ask(path, { query, ...times }, seriesAnswer);
    return data.result.map(({ metric, value, values = [] }) => ({
      labels: metric,
      samples: (value ? [value] : values).map(([at, text]) => ({ at, value: Number(text) })),
    }));
  }

  /** Throws if any answer so far was partial. What such an answer has is true, but what it lacks may exist. */
  requireComplete(): void {
    if (this.#warning === undefined) return;
    throw new Unmeasured(
      `the answer of ${this.#server.base} was partial: ${quoteText(this.#warning)}`,
      'ask again when all its stores answer, or name the Prometheus that has sent the alert in PROMETHEUS_URL',
    );
  }

  async #ask<Answer>(
    path: string,
    parameters: Readonly<Record<string, string>>,
    schema: z.ZodMiniType<Answer>,
  ): Promise<Answer> {
    const { base, headers } = this.#server;
    const fail = (reason: string, isLasting = false): Unmeasured =>
      new Unmeasured(
        `${base} ${quoteText(reason)}`,
        'check PROMETHEUS_URL and the login, and that Prometheus is running and can be reached from here',
        isLasting,
      );
    const query = new URLSearchParams({ ...parameters, partial_response: 'false' });
    const response = await fetch(`${base}/api/v1/${path}?${query}`, {
      headers,
      signal: this.#signal,
    }).catch(({ message, cause }: Error & { readonly cause?: NodeJS.ErrnoException }) => {
      throw fail(`did not answer (${cause?.code ?? cause?.message ?? message})`);
    });
    const body: unknown = await response.json().catch(() => undefined);
    const answer = schema.safeParse(body);
    if (answer.success) {
      this.#warning ??= findWarning(body);
      return answer.data;
    }
    const reason = errorAnswer.safeParse(body).data?.error ?? 'not the answer of a Prometheus';
    const isLasting = [400, 401, 403, 404].includes(response.status);
    throw fail(`answered ${response.status}: ${reason}`, isLasting);
  }
}

function findWarning(body: unknown): string | undefined {
  const { warnings, isPartial } = remarks.safeParse(body).data ?? {};
  if (isPartial) return 'a storage node did not answer';
  // Some releases also put remarks about the style of a query there.
  return warnings?.find((warning) => !warning.startsWith('PromQL info:'));
}
