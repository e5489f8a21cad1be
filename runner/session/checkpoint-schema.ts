// The saved state of a walk, as a journal has it.
import * as z from 'zod';
import type { Bindings, WalkState } from '../walk/state.ts';

export interface Checkpoint {
  readonly state: WalkState;
  /** The variables of its open scopes. */
  readonly bindings: Bindings;
}

/** Stands for a value that is a secret, or may be one. */
export const withheld = '[withheld]';

const name = z.string().regex(/^[A-Za-z_]\w*$/);
const bindings = z.record(name, z.string().nullable());
const scope = { shadowed: bindings, since: z.int() };
const frames = z.array(
  z.object({
    ...scope,
    kind: z.enum(['main', 'remedy', 'leave', 'stop']),
    procedure: z.string(),
    isLinked: z.boolean(),
    hasSetup: z.boolean(),
    step: z.string().nullable(),
    loops: z.array(
      z.object({
        ...scope,
        scope: z.string(),
        element: name,
        list: name,
        first: z.string(),
        items: z.array(z.string()),
        index: z.int().min(0),
      }),
    ),
    bound: z.record(name, z.enum(['label', 'default'])),
    findings: z.array(
      z.object({ when: z.string(), action: z.string(), captured: bindings, at: z.int() }),
    ),
  }),
);

export const checkpointSchema: z.ZodType<Checkpoint> = z.object({
  bindings,
  state: z.object({
    stack: frames,
    isStopped: z.boolean(),
    clock: z.int(),
    changedAt: z.int(),
    labels: z.record(z.string(), z.string().nullable()),
    assigned: z.array(name),
    results: z.array(name),
    pageUses: z.array(z.object({ file: z.string(), values: bindings, isSetUp: z.boolean() })),
    // The entries of the journal have them.
    changes: z.tuple([]),
    undo: z
      .object({
        cause: z.enum(['row', 'offer', 'request', 'retry', 'second-try']),
        queue: z.array(z.int()),
        shadowed: bindings,
        hasRun: z.boolean(),
      })
      .optional(),
    suspended: z.object({ frames, values: bindings }).optional(),
  }),
});
