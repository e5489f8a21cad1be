// The schema of a target's `policy`, where the config writes it as an object.
import * as z from 'zod';

export const decisionSchema = z.enum(['run', 'confirm', 'refuse']);

export const policySchema = z.strictObject({
  unclassed: decisionSchema
    .describe('Steps without `risk=` in which no change is recognised. Default: `confirm`.')
    .exactOptional(),
  mutating: decisionSchema
    .describe('Steps that change the target. Default: `confirm`, or `refuse` if `unclassed` is.')
    .exactOptional(),
  destructive: decisionSchema
    .describe(
      'Steps that destroy something on the target. Never freer than `mutating`. Default: `confirm`.',
    )
    .exactOptional(),
  secondPerson: z
    .enum(['mutating', 'destructive'])
    .describe(
      'A colleague must approve each step of this class, and each of a more dangerous one. Default: only those that say so.',
    )
    .exactOptional(),
  breakGlass: z
    .boolean()
    .describe(
      'Whether an operator who reaches no second person may go on with a reason. Default true.',
    )
    .exactOptional(),
});
