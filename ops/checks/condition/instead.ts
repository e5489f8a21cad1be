// What a reader can check when a condition could not be measured.

/** Pages decide by the lines above these, so these repeat none of their words. */
export function listOtherChecks(name = 'service'): readonly string[] {
  return [
    `  This is no all-clear. Remove that reason, or wait for it to pass: engram-ops alert check --within 2m ${name}`,
    "  Meanwhile, go by what clients report, and by the alert's graph on your dashboard",
  ];
}
