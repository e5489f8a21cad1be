// What the config asks of the drill of one alert. Pure.

import { parseDuration } from '../../page/parse/duration.ts';
import type { DrillConfig } from '../../project/config/runbook-config.ts';

export type Expected = ReturnType<typeof expectedOf>;

export function expectedOf(alert: string, config: DrillConfig = {}) {
  const { within = '15m', pager, heartbeats = [], alone = [], endsWithin = {} } = config;
  const matches = (pattern: string): boolean =>
    new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(alert);
  const ms = (time: string): number => parseDuration(time) ?? 0;
  const end = Object.entries(endsWithin).find(([pattern]) => matches(pattern))?.[1];
  return {
    withinMs: ms(within),
    pager: pager && { receiver: pager.receiver, withinMs: ms(pager.within) },
    isHeartbeat: heartbeats.some(matches),
    isDiagnosed: config.diagnosed?.some(matches) === true,
    isAlone: alone.some(matches),
    endsWithinSeconds: end === undefined ? undefined : ms(end) / 1_000,
  };
}
