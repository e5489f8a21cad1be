// The objects that a restore of pods creates, and the record from which it continues. Pure functions.
import * as z from 'zod';

const fields = z.record(z.string(), z.unknown());
const labels = z.record(z.string(), z.string()).default({});

/** It keeps only what is needed to create the same claim again. */
export const claimList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), labels }),
      spec: z.looseObject({ volumeName: z.string().optional() }),
    }),
  ),
});
export type Claim = z.infer<typeof claimList>['items'][number];

export const statefulSet = z.object({
  spec: z.object({
    template: z.object({
      metadata: z.object({ labels }),
      spec: z.looseObject({ containers: z.array(fields), volumes: z.array(fields).default([]) }),
    }),
    volumeClaimTemplates: z.tuple([
      z.object({ metadata: z.looseObject({ labels }), spec: fields }),
    ]),
  }),
});
type Templates = z.infer<typeof statefulSet>['spec'];

export type RestoreRecord = {
  /** `restored`: every new volume has its data, and pods may have run on it. */
  readonly stage: 'begun' | 'restored';
  readonly snapshot: string;
  /** When the snapshot was cut. The records of older releases leave it out. */
  readonly cutMs?: number | undefined;
  readonly epoch: number;
  readonly pods: readonly string[];
  /** The claims from before the restore. */
  readonly claims: readonly Claim[];
};

const storedRecord = z.object({
  data: z.object({
    stage: z.enum(['begun', 'restored']),
    plan: z.string().regex(/^from \S+ with epoch \d+: /),
    claims: z.string().optional(),
    cut: z.string().optional(),
  }),
});

export function nameRecord(target: number): string {
  return `engram-restore-${target}`;
}

export function formatRecord(target: number, record: RestoreRecord): object {
  const { stage, snapshot, cutMs, epoch, pods, claims } = record;
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: nameRecord(target) },
    data: {
      stage,
      plan: `from ${snapshot} with epoch ${epoch}: ${pods.join(' ')}`,
      claims: JSON.stringify({ items: claims }),
      ...(cutMs !== undefined && { cut: `${cutMs}` }),
    },
  };
}

/** A record without claims has them in a file on the operator's machine, which `readFile` reads. */
export function parseRecord(configMap: unknown, readFile: (name: string) => string): RestoreRecord {
  const { stage, plan, claims, cut } = storedRecord.parse(configMap).data;
  const [, snapshot = '', , , epoch = '', ...pods] = plan.trim().split(/:? /);
  const saved = claims ?? readFile(`claims-before-epoch-${epoch}.json`);
  return {
    stage,
    snapshot,
    cutMs: cut === undefined ? undefined : Number(cut),
    epoch: Number(epoch),
    pods,
    claims: claimList.parse(JSON.parse(saved)).items,
  };
}

export function createOldClaim(claim: Claim): object {
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim };
}

/** The label `epoch` tells it from the old claim of the same name. */
export function createNewClaim(templates: Templates, pod: string, epoch: number): object {
  const [{ metadata, spec }] = templates.volumeClaimTemplates;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...metadata,
      name: `data-${pod}`,
      labels: { ...metadata.labels, epoch: `${epoch}` },
    },
    spec,
  };
}

/** A pod like the node's own, with its name and its volume, in which no node starts. */
export function createIdlePod({ template }: Templates, pod: string): object {
  const [node = {}, ...others] = template.spec.containers;
  const serving = ['ports', 'startupProbe', 'livenessProbe', 'readinessProbe', 'args'];
  const kept = Object.entries(node).filter(([field]) => !serving.includes(field));
  const volume = { name: 'data', persistentVolumeClaim: { claimName: `data-${pod}` } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `restore-${pod}`, labels: { ...template.metadata.labels, restore: 'yes' } },
    spec: {
      ...template.spec,
      hostname: pod,
      volumes: [...template.spec.volumes, volume],
      containers: [{ ...Object.fromEntries(kept), command: ['sleep', 'infinity'] }, ...others],
    },
  };
}
