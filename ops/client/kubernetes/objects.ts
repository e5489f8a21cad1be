// The fields of Kubernetes' objects that engram-ops reads. All others are dropped, such as variables with secrets.
import * as z from 'zod';

const text = z.string().default('');
const labels = z.record(z.string(), z.string()).default({});
const metadata = z.object({ name: z.string(), uid: text, labels, deletionTimestamp: text });
const why = { reason: text, message: text };
const containerState = z
  .object({
    waiting: z.object(why),
    running: z.object({ startedAt: text }),
    terminated: z.object({ ...why, exitCode: z.number(), finishedAt: z.string().nullish() }),
  })
  .partial()
  .default({});
const podSpec = z.object({
  nodeName: text,
  containers: z.array(
    z.object({
      name: z.string(),
      image: text,
      resources: z.object({ limits: labels }).prefault({}),
    }),
  ),
});

export const pod = z.object({
  metadata,
  spec: podSpec,
  status: z.object({
    ...why,
    podIP: text,
    conditions: z.array(z.object({ ...why, type: z.string(), status: z.string() })).default([]),
    containerStatuses: z
      .array(
        z.object({
          name: z.string(),
          restartCount: z.number(),
          state: containerState,
          lastState: containerState,
        }),
      )
      .default([]),
  }),
});

export const statefulSet = z.object({
  spec: z.object({ replicas: z.number() }),
  status: z.object({ updateRevision: text }),
});

export const annotated = z.object({
  metadata: z.object({ resourceVersion: z.string(), annotations: labels }),
});

export const claim = z.object({ metadata, status: z.object({ capacity: labels }).prefault({}) });

export const event = z.object({
  ...why,
  involvedObject: z.object({ name: text, uid: text }),
  lastTimestamp: z.string().nullish(),
});

const selector = z.object({
  matchLabels: labels,
  matchExpressions: z
    .array(
      z.object({ key: z.string(), operator: z.string(), values: z.array(z.string()).default([]) }),
    )
    .default([]),
});
const peers = z.array(z.object({ podSelector: selector.optional() })).default([]);
const port = z.object({
  protocol: z.string().default('TCP'),
  port: z.union([z.number(), z.string()]).optional(),
  endPort: z.number().optional(),
});
const rules = z
  .array(z.object({ from: peers, to: peers, ports: z.array(port).default([]) }))
  .default([]);

export const networkPolicy = z.object({
  metadata,
  spec: z.object({
    podSelector: selector.prefault({}),
    policyTypes: z.array(z.string()),
    ingress: rules,
    egress: rules,
  }),
});

export const listOf = <Item>(item: z.ZodType<Item>) => z.object({ items: z.array(item) });

export type Pod = z.infer<typeof pod>;
export type KubernetesEvent = z.infer<typeof event>;
export type NetworkPolicy = z.infer<typeof networkPolicy>;
export type LabelSelector = z.infer<typeof selector>;
