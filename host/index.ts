// What changed on a host since a systemd service last worked, and how to take one change back.
export { type Inquiry, listChanges } from './commands/list.ts';
export { installRecorder, recordHosts, uninstallRecorder } from './commands/recorder.ts';
export type { Report } from './commands/report.ts';
export { revertChange } from './commands/revert.ts';
export { undoRevert } from './commands/undo.ts';
export { fewestInodes, isFull, largestOf, readRoom, shortShare } from './model/disk-usage.ts';
export { ChangesError } from './model/error.ts';
export { isSecretName, maskLikelySecrets, quoteText, secretMarker } from './model/mask.ts';
export { readProperty } from './model/snapshot.ts';
export { type Block, describeRule, type End, listFlows, policyRule } from './network/blocks.ts';
export {
  firewallCommands,
  type Interface,
  type Listener,
  type NodeEnd,
  type OwnEnd,
  readHostNetwork,
  reportLogin,
} from './network/host.ts';
export { findRoute, type Route, readWay } from './network/routes.ts';
export { findLimiter, type Limiter, slowMs } from './network/shaping.ts';
export { type Fleet, type Profile, unsupportedCode } from './shell/call.ts';
export {
  linesOf,
  readSections,
  type Section,
  type Sections,
  sectionScript,
} from './shell/sections.ts';
