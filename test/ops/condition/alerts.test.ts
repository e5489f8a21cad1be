// What is measured stays in step with the shipped rules.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { conditions } from '../../../ops/checks/condition/alerts.ts';
import { limits } from '../../../ops/checks/condition/symptom.ts';

type Rule = { readonly alert?: string; readonly record?: string; readonly expr: string };

const rules: readonly Rule[] = globSync(
  `${import.meta.dirname}/../../../deployments/prometheus/*-alerts.yml`,
)
  .flatMap((file) => parse(readFileSync(file, 'utf8')).groups)
  .flatMap((group) => group.rules);

test('every shipped alert has a condition, and no other', () => {
  expect(Object.keys(conditions).sort()).toEqual(rules.flatMap(({ alert }) => alert ?? []).sort());
});

test.each([
  ['engram:operation_duration_seconds:p99_5m', `histogram_quantile(${limits.quantile},`],
  ['EngramLatencySLOBreach', `"recall"} > ${limits.read} `],
  ['EngramLatencySLOBreach', `"store|delete"} > ${limits.write} `],
  ['EngramLatencySLOBreach', `increase1m >= ${limits.latePerMinute} `],
  ['EngramErrorRateSlowBurn', `> (1 * ${limits.errorShare})`],
  ['EngramReplicationLagHigh', `) > ${limits.lag} `],
  ['EngramDiskFillingUp', `< ${limits.freeShare} or`],
  ['EngramClockSkew', `> ${limits.clock} `],
  ['EngramCertificateExpiring', `< ${limits.certificateDays} * 24 * 3600 `],
  ['EngramConsolidationStale', `> ${limits.consolidation} `],
  ['EngramSnapshotStale', `> ${limits.snapshotHours} * 3600 `],
])('%s has the threshold %s', (name, text) => {
  const rule = rules.find(({ alert, record }) => (alert ?? record) === name);
  expect(`${rule?.expr} `.replaceAll(/\s+/g, ' ')).toContain(text);
});

test('every burn rate has an expression for the present', () => {
  const burns = rules.filter(({ alert, expr }) => alert && expr.includes('slo:'));
  expect(burns.filter(({ alert = '' }) => !conditions[alert]?.now)).toEqual([]);
});
