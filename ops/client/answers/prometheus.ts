// The parts of Prometheus's API that every query shares. Thanos and VictoriaMetrics answer even if a store does not.
import * as z from 'zod';

export const completeness = z.object({
  warnings: z.array(z.string()).optional(),
  isPartial: z.boolean().optional(),
});

export function formatQueryPath(query: string): string {
  return `query?query=${encodeURIComponent(query)}&partial_response=false`;
}

/** Says why an answer may lack series. A remark on the expression, which begins with `PromQL info`, is no such reason. */
export function explainPartial(answer: z.infer<typeof completeness>): string | undefined {
  const warning = answer.warnings?.find((text) => !text.startsWith('PromQL info'));
  if (warning !== undefined) return `its answer is partial (${warning.slice(0, 200)})`;
  return answer.isPartial ? 'its answer is partial' : undefined;
}
