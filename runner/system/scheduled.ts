// Says whether a scheduler has started this process, and not a person or a push.
import type { Io } from './io.ts';

/** What GitHub, GitLab, Buildkite and Azure set in a scheduled job. */
const signs = {
  GITHUB_EVENT_NAME: 'schedule',
  CI_PIPELINE_SOURCE: 'schedule',
  BUILDKITE_SOURCE: 'schedule',
  BUILD_REASON: 'Schedule',
};

export function isScheduledJob(env: Io['env']): boolean {
  return Object.entries(signs).some(([name, value]) => env[name] === value);
}
