// Every code has a section that says how to fix it, and a cause that proves it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { codes as printed } from '../../../ops/commands/doctor/codes.ts';
import {
  clusterCauses,
  largeClusterCauses,
  moveCauses,
  plannedWorkCauses,
  removalCauses,
} from './causes/cluster.ts';
import { configurationCauses } from './causes/configuration.ts';
import { dataCauses } from './causes/data.ts';
import { networkCauses } from './causes/network.ts';
import { serviceCauses } from './causes/service.ts';

const codes: readonly string[] = printed.toSorted();
const page = readFileSync(new URL('../../../content/reference/doctor.md', import.meta.url), 'utf8');

test('the reference has one section for each code', () => {
  expect([...page.matchAll(/^### (.+)$/gm)].map(([, code]) => code).sort()).toEqual(codes);
});

test('each code for hosts is reported for a cause on machines', () => {
  const causes = [
    ...[serviceCauses, dataCauses, configurationCauses, networkCauses],
    ...[clusterCauses, largeClusterCauses, moveCauses, plannedWorkCauses, removalCauses],
  ].flat();
  const reported = causes.flatMap(({ reports }) => reports.map((line) => line.split(' ')[0]));
  expect([...new Set(reported)].sort()).toEqual(codes.filter((code) => !code.startsWith('pod-')));
});

test('no code is part of another, so that a page can decide by searching the output', () => {
  expect(
    codes.filter((code) => codes.some((other) => other !== code && other.includes(code))),
  ).toEqual([]);
});
