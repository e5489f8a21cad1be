// Identifies the build, so that no build reads the cache of another.

/** Defined by the bundler: a hash of everything in the bundle. */
declare const RUNBOOK_BUILD_ID: string | undefined;

/** Undefined when running from the sources: they may change between two runs, so nothing is cached. */
export const buildId: string | undefined =
  typeof RUNBOOK_BUILD_ID === 'string' ? RUNBOOK_BUILD_ID : undefined;
