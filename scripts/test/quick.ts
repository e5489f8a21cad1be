// What `npm test` runs. It needs no more than `npm start` does; a test that wants another program says so with
// `test/support/needs.ts`. Process and browser tests join by name, so that the time does not grow by itself.
import { pageChecks } from './checks.ts';
import { matchesAny } from './files.ts';

/** Each takes several seconds, so only `npm run check` runs them. */
export const slowUnitTests = [
  'test/cluster/node/simulation.test.ts',
  'test/cluster/replication/{simulation,simulation-moves}.test.ts',
  'test/cluster/swim/simulation-{anything,faults}.test.ts',
  'test/ops/load/{open-loop,write-once}.test.ts',
  'test/promises/secrets/false-alarms.test.ts',
  'test/repo/{needs,openapi,package,rooms}.test.ts',
  'test/runner/authoring/update/properties.test.ts',
  'test/runner/judge/{jq,properties}.test.ts',
  'test/runner/page/parse/{any-input,damaged-pages}.test.ts',
  'test/scripts/test-commands.test.ts',
];

export const quickTests = [
  'test/content/one-scenario.process.test.ts',
  'test/promises/{failures,isolation,record,secrets,shell-steps,sql}.process.test.ts',
  'test/runner/cli/{decisions,false-green,live-policy,run-command}.process.test.ts',
  'test/runner/incident/guide/guide-transcript.process.test.ts',
  'test/runner/servers/mcp/decisions.process.test.ts',
  'test/runner/run/secrets.process.test.ts',
  'test/cluster/node/failover.process.test.ts',
  'test/ops/cli.process.test.ts',
  'test/site/published/incident.e2e.ts',
];

/** `id`: a test file of that part, or the name of a check. */
export function isQuick(part: string, id: string): boolean {
  if (part === 'checks') return pageChecks.includes(id);
  return part === 'unit' ? !matchesAny(id, slowUnitTests) : matchesAny(id, quickTests);
}
