// The fields of Kubernetes' objects that tell what changed, when, and through which tool.
import * as z from 'zod';
import { networkPolicy } from '../../../client/kubernetes/objects.ts';

const texts = z.record(z.string(), z.string()).default({});
const named = z.looseObject({ name: z.string() });
const metadata = z.object({
  name: z.string(),
  creationTimestamp: z.string(),
  annotations: texts,
  ownerReferences: z.array(z.object({ kind: z.string(), name: z.string() })).default([]),
  managedFields: z
    .array(
      z.object({
        manager: z.string().default('an unnamed tool'),
        time: z.string().nullish(),
        fieldsV1: z.unknown().optional(),
      }),
    )
    .default([]),
});

const template = z.looseObject({
  spec: z.looseObject({
    containers: z.array(
      named.extend({
        volumeMounts: z
          .array(named.extend({ mountPath: z.string(), subPath: z.string().optional() }))
          .optional(),
      }),
    ),
    volumes: z.array(named).optional(),
  }),
});

export const definition = z.object({
  metadata,
  spec: z.object({ replicas: z.number(), template }),
  status: z.object({ updateRevision: z.string().default('') }),
});

export const revision = z.object({
  metadata,
  revision: z.number(),
  data: z.object({ spec: z.object({ template }) }),
});

export const configMap = z.object({ metadata, data: texts });

export const policy = z.object({
  metadata: networkPolicy.shape.metadata.extend(metadata.shape),
  spec: networkPolicy.shape.spec,
});

const applied = z.object({
  data: z.record(z.string(), z.string()).optional(),
  spec: z.object({ replicas: z.number().optional() }).optional(),
});

export type Metadata = z.infer<typeof metadata>;
export type Template = z.infer<typeof template>;
export type Definition = z.infer<typeof definition>;
export type Revision = z.infer<typeof revision>;
export type ConfigMap = z.infer<typeof configMap>;
export type Policy = z.infer<typeof policy>;

/** The object as `kubectl apply` last wrote it. Other tools leave no such copy. */
export function readLastApplied({ annotations }: Metadata): z.infer<typeof applied> {
  try {
    return applied.parse(
      JSON.parse(annotations['kubectl.kubernetes.io/last-applied-configuration'] ?? ''),
    );
  } catch {
    return {};
  }
}

/** The last write to one of these fields, each a path of keys and names of list items. */
export function findLastWrite(
  { managedFields }: Metadata,
  paths: readonly (readonly string[])[],
): { readonly at: string | null; readonly who: string | null } {
  const last = managedFields
    .filter(({ fieldsV1 }) => paths.some((path) => ownsField(fieldsV1, path)))
    .sort((a, b) => (a.time ?? '').localeCompare(b.time ?? ''))
    .at(-1);
  return { at: last?.time ?? null, who: last?.manager ?? null };
}

function ownsField(fields: unknown, [key, ...rest]: readonly string[]): boolean {
  if (typeof fields !== 'object' || fields === null) return false;
  const entries = Object.entries(fields);
  // An empty entry stands for the whole value.
  if (key === undefined || entries.length === 0) return true;
  return entries.some(
    ([name, inner]) => [`f:${key}`, `k:{"name":"${key}"}`].includes(name) && ownsField(inner, rest),
  );
}
