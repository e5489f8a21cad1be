// The objects and the record of a restore of pods. The scenario `pods-restored` runs the whole of it.
import { expect, test } from 'vitest';
import {
  createIdlePod,
  createNewClaim,
  formatRecord,
  parseRecord,
  statefulSet,
} from '../../../ops/commands/backup/pods/manifests.ts';

const labels = { 'app.kubernetes.io/name': 'engram' };
const claims = [{ metadata: { name: 'data-engram-0', labels }, spec: { volumeName: 'pv-7' } }];
const record = {
  stage: 'begun',
  snapshot: 'snap_1',
  epoch: 2,
  pods: ['engram-0', 'engram-1'],
  claims,
} as const;
const { spec } = statefulSet.parse({
  spec: {
    template: {
      metadata: { labels },
      spec: { containers: [{ name: 'engram', image: 'engram:1', readinessProbe: {}, ports: [] }] },
    },
    volumeClaimTemplates: [
      { metadata: { name: 'data', labels }, spec: { storageClassName: 'fast' } },
    ],
  },
});

test('a restore continues from its record, without a file', () => {
  const readFile = () => expect.unreachable();
  expect(parseRecord(formatRecord(1_767_607_200, record), readFile)).toEqual(record);
});

test('a record without claims takes them from the file that the runbook used to save', () => {
  const data = { stage: 'begun', plan: 'from snap_1 with epoch 2: engram-0 engram-1' };
  const files: Record<string, string> = {
    'claims-before-epoch-2.json': JSON.stringify({ items: claims }),
  };
  expect(parseRecord({ data }, (name) => files[name] ?? '')).toEqual(record);
});

test('the idle pod has the name and the new volume of its node, and starts no node', () => {
  expect(createNewClaim(spec, 'engram-1', 2)).toMatchObject({
    metadata: { name: 'data-engram-1', labels: { ...labels, epoch: '2' } },
    spec: { storageClassName: 'fast' },
  });
  expect(createIdlePod(spec, 'engram-1')).toHaveProperty('spec', {
    hostname: 'engram-1',
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-engram-1' } }],
    containers: [{ name: 'engram', image: 'engram:1', command: ['sleep', 'infinity'] }],
  });
});
