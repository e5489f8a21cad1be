// Reports of a validation, made without a cluster.
import { emptyChecklist } from '../../../ops/validation/checklist.ts';
import type { Item, Report } from '../../../ops/validation/report.ts';

const at = '2026-01-05T10:00:00.000Z';

const shortLoad: Partial<Item> = {
  result: {
    ...{ outcome: 'passed', method: 'Sends 200 operations a second', started_at: at, seconds: 2 },
    ...{ criteria: [], nodes: [], commands: [] },
    departures: ['The load was 200 operations a second instead of 100,000'],
  },
};

/** Ready, with one shortened check that has passed, and all other boxes waived. */
export const mostlyWaived: Report = {
  ...{ schema: 1, verdict: 'ready', program: 'engram-ops', started_at: at, updated_at: at },
  options: { rate: '200' },
  cluster: {
    id: 'c',
    test_hosts: null,
    nodes: [{ id: 'a', url: 'https://a', version: '0.3.0', configuration: {} }],
  },
  items: emptyChecklist().map((item) => ({
    ...item,
    ...(item.id === 'sustained-load'
      ? shortLoad
      : { answer: { answer: 'waived', by: 'ops', at, note: 'test' } }),
  })),
};
