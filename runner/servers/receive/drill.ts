// The receiver's part in a drill. A lab has no route out, so Alertmanager's webhooks come in a file, and are passed on
// unchanged to a receiver on loopback. Its target is the page's shell.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import * as z from 'zod';
import type { Project } from '../../incident/diagnose/project.ts';
import type { Plan, PlannedPhase } from '../../model/plan.ts';
import type { RunbookReport } from '../../model/report.ts';
import { parseNotification } from '../../project/alerts/alert-labels.ts';
import type { DrillResult } from '../../results/files/drill-results.ts';
import { formatTime } from '../../results/report/format-time.ts';
import type { AfterStepHook } from '../../run/after-step.ts';
import type { PhaseHook } from '../../run/context.ts';
import { placeOf } from '../../run/shells/open-session.ts';
import type { Io } from '../../system/io.ts';
import { longestMs } from './job.ts';
import type { Body, Message } from './message.ts';
import { startReceiver } from './receiver.ts';

const webhookSchema = z.object({ at: z.number(), body: z.string() });
const promisedMs = 15_000;
/** After the first notification: the route with the webhook may have a longer `group_wait`. */
const otherRouteMs = 60_000;

type Posted = Message & Body & { readonly afterMs: number };

export class DiagnosisDrill {
  readonly #setting: {
    readonly alert: string;
    readonly plan: Plan;
    readonly folder: string;
    readonly project: Project;
    readonly io: Io;
  };
  readonly #captured: Record<string, string> = {};
  readonly #posted: Posted[] = [];
  #problem: string | undefined;
  #work: Promise<void> | undefined;
  #endsAt = Number.POSITIVE_INFINITY;

  constructor(
    { alert, plan }: { readonly alert: string; readonly plan: Plan },
    folder: string,
    project: Project,
    io: Io,
  ) {
    this.#setting = { alert, plan, folder, project, io };
  }

  /** The options of the run, with which the page waits for the diagnosis. */
  attach(around: PhaseHook): {
    readonly aroundPhase: PhaseHook;
    readonly settle: AfterStepHook;
  } {
    const settle: AfterStepHook = ({ phase, verdict }) => {
      if (phase.kind === 'fixture-setup') Object.assign(this.#captured, verdict.captured);
      return { verdict };
    };
    const aroundPhase: PhaseHook = (phase, run) =>
      around(phase, async () => {
        if (phase.kind === 'cause')
          this.#work ??= this.#passOn(phase).catch((error: Error) => {
            this.#problem = `it was not diagnosed: ${error.message}`;
          });
        else if (phase.kind !== 'fixture-setup')
          await this.finish(phase.kind === 'steps' ? otherRouteMs : 0);
        return await run();
      });
    return { aroundPhase, settle };
  }

  async finish(patienceMs = 0): Promise<void> {
    this.#endsAt = Date.now() + patienceMs;
    await this.#work;
  }

  judge(result: DrillResult, report: RunbookReport): DrillResult {
    const [first, last] = [this.#posted[0], this.#posted.find(isFinal)];
    if (report.outcome === 'error') return result;
    if (!first || !last)
      return {
        ...result,
        problems: [...result.problems, this.#problem ?? 'no diagnosis was posted'],
      };
    const late =
      first.afterMs > promisedMs
        ? [`its diagnosis came ${formatTime(first.afterMs)} after the notification`]
        : [];
    return {
      ...result,
      diagnosisMs: { first: first.afterMs, complete: last.afterMs },
      problems: [...result.problems, ...late, ...listFaults(last, report)],
    };
  }

  get #file(): string {
    return join(this.#setting.folder, 'webhooks.jsonl');
  }

  async #awaitWebhook(): Promise<z.infer<typeof webhookSchema>> {
    const { alert, io } = this.#setting;
    for (;;) {
      const lines = existsSync(this.#file)
        ? readFileSync(this.#file, 'utf8').split('\n').slice(0, -1)
        : [];
      const found = lines
        .map((line) => webhookSchema.parse(JSON.parse(line)))
        .find(({ body }) =>
          parseNotification(Buffer.from(body), this.#file).alerts.some(
            ({ labels, isFiring }) => isFiring && labels['alertname'] === alert,
          ),
        );
      if (found) return found;
      if (io.signal.aborted || Date.now() >= this.#endsAt)
        throw new Error('`webhooks.jsonl` has no webhook for it');
      await pause(100);
    }
  }

  /** The receiver starts before the alert fires, as a real one does, so that its start does not delay the message. */
  async #passOn(phase: PlannedPhase): Promise<void> {
    const { alert, plan, folder, project, io } = this.#setting;
    let notifiedAt = 0;
    const place = placeOf(plan, { ...phase, kind: 'steps' }, this.#captured);
    if (typeof place === 'string') throw new Error(place);
    const env = Object.fromEntries(
      Object.entries(this.#captured).filter(([name]) =>
        plan.fixture?.fixture?.exports?.includes(name),
      ),
    );
    const planning = {
      ...project.planning,
      target: { name: 'the test system', prefix: place.prefix, env, isOfTest: true },
    };
    const chat = createServer(async (request, response) => {
      const message = (await json(request).catch(() => undefined)) as Posted | undefined;
      if (message && 'title' in message && message.title.includes(alert)) {
        this.#posted.push({ ...message, afterMs: Date.now() - notifiedAt });
        await io.stderr.write(
          `${alert}: posted ${formatTime(Date.now() - notifiedAt)} after the notification:\n${message.text}\n\n`,
        );
      }
      response.end();
    }).unref();
    await once(chat.listen(0, '127.0.0.1'), 'listening');
    const webhook = new URL(`http://127.0.0.1:${(chat.address() as AddressInfo).port}`);
    const token = randomUUID();
    const receiver = await startReceiver(
      { ...project, planning },
      {
        host: '127.0.0.1',
        port: 0,
        token,
        webhook: { url: webhook },
        format: 'json',
        folder,
        log: () => undefined,
      },
    );
    try {
      const { at, body } = await this.#awaitWebhook();
      notifiedAt = at;
      await fetch(receiver.url, {
        method: 'POST',
        body,
        headers: { authorization: `Bearer ${token}` },
      });
      while (!this.#posted.some(isFinal) && !io.signal.aborted && Date.now() < at + longestMs)
        await pause(100);
    } finally {
      await receiver.close();
      chat.close();
    }
  }
}

function isFinal(message: Message): boolean {
  return message.kind !== 'diagnosis' || message.isFinal;
}

function listFaults(message: Message, { steps, handOver }: RunbookReport): readonly string[] {
  if (message.kind !== 'diagnosis') return ['its diagnosis was refused'];
  const { state, next, changes, link } = message;
  const isTaken =
    next === undefined
      ? handOver !== undefined
      : handOver?.step === next.step ||
        steps.some(({ id, outcome }) => id === next.step && outcome !== 'skip');
  return [
    ...(isTaken && ['stopped', 'escalated'].includes(state)
      ? []
      : [`its diagnosis (${state}) did not lead to a step that the page then took`]),
    ...(changes?.startsWith('Not known') ? ['its diagnosis does not say what changed'] : []),
    ...(link ? [] : ['its diagnosis has no link']),
  ];
}
