import type { Inferred } from './schemas/inferred.ts';
import type { estimateSchema } from './schemas/judgments.ts';

/** A stated duration is reported if it differs from the estimate by more than this factor. */
export const estimateFactor = 3;

/** The stated duration of a page and its estimate, in milliseconds. */
export type Estimate = Inferred<typeof estimateSchema>;
