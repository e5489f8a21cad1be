// What the receiver tells Prometheus and its log.
import { Counter, Gauge, Histogram, Registry } from 'prom-client';

export type Log = (event: string, message: string) => void;

export type Metrics = ReturnType<typeof createMetrics>;

export function createMetrics() {
  const registry = new Registry();
  const describe = (name: string, help: string) => ({
    name: `runbook_receiver_${name}`,
    help,
    registers: [registry],
  });
  const createCounter = <Result extends string>(
    name: string,
    help: string,
    results: readonly Result[],
  ) => {
    const counter = new Counter({ ...describe(`${name}_total`, help), labelNames: ['result'] });
    // `increase()` misses the first event of a series that does not start at zero.
    for (const result of results) counter.inc({ result }, 0);
    return (result: Result, by = 1): void => counter.inc({ result }, by);
  };
  return {
    registry,
    countNotification: createCounter('notifications', 'Webhook requests.', [
      'accepted',
      'invalid',
      'unauthorized',
      'too_large',
      'unsaved',
    ]),
    countAlerts: createCounter('alerts', 'Alerts in accepted notifications.', [
      'accepted',
      'repeated',
      'resolved',
      'no_page',
      'left_out',
      'truncated',
    ]),
    countDiagnosis: createCounter('diagnoses', 'Diagnoses, by how they ended.', [
      'stopped',
      'escalated',
      'passed',
      'failed',
      'unfinished',
      'refused',
      'canceled',
    ]),
    countPost: createCounter('posts', 'Attempts to post a message.', [
      'delivered',
      'retry',
      'given_up',
    ]),
    waiting: new Gauge(
      describe('messages_waiting', 'Messages that will be posted or tried again.'),
    ),
    undelivered: new Gauge(
      describe('messages_undelivered', 'Messages that were given up, and are kept on disk.'),
    ),
    seconds: new Histogram({
      ...describe('diagnosis_seconds', 'Time from a notification to its complete diagnosis.'),
      buckets: [2, 5, 10, 15, 30, 60, 120],
    }),
  };
}
