// What changed on a host since a systemd service last worked, and how to take one change back.
export { listNameCommands, listRouteCommands, writeVolumeCommand } from './collect/commands.ts';
export {
  askFurther,
  askQuestions,
  beginExamination,
  type Examination,
} from './collect/examination.ts';
export { readNetwork } from './collect/read-network.ts';
export { readCertificate, readDenied, readVolume } from './collect/read-storage.ts';
export { type HostResults, readBasics, readHosts, type Transcript } from './collect/transcript.ts';
export { type Inquiry, listChanges } from './commands/list.ts';
export { installRecorder, recordHosts, uninstallRecorder } from './commands/recorder.ts';
export type { Report } from './commands/report.ts';
export { revertChange } from './commands/revert.ts';
export { undoRevert } from './commands/undo.ts';
export { decidesData, guardsAccess } from './compare/guards.ts';
export {
  type Edit,
  type Edited,
  type EditOptions,
  editFile,
  type Reversal,
  revertFile,
} from './edit/file.ts';
export {
  appendLines,
  EditConflict,
  listChangedLines,
  replaceLine,
  revertLines,
} from './edit/lines.ts';
export { reloadScript } from './edit/scripts.precomputed.ts';
export {
  addElement,
  findSyntaxError,
  formatValue,
  readSource,
  readValues,
  removeElement,
  setKey,
  unsetKey,
} from './edit/toml.ts';
export { type HostFile, type Login, readFile, replaceFile } from './edit/transfer.ts';
export type { Evidence } from './evidence/evidence.ts';
export { type Lead, type LeadLabel, rankLeads, strengths } from './evidence/lead.ts';
export {
  type FixPrecondition,
  findHostPrecondition,
  outsideTheHosts,
} from './evidence/preconditions.ts';
export { isDueAgain } from './evidence/relapse.ts';
export {
  describeBestLead,
  formatEvidence,
  listLeadsJson,
  quoteMark,
  screenLines,
} from './evidence/screen.ts';
export { type EvidenceRules, type Weighed, weighFindings } from './evidence/weigh.ts';
export { joinNames } from './evidence/words.ts';
export {
  certificateFields,
  checkCertificate,
  formatCertificateCommand,
} from './findings/certificates.ts';
export { checkClocks } from './findings/clocks.ts';
export { type HostCode, type HostMeaning, hostMeanings } from './findings/codes.ts';
export { diagnoseHosts } from './findings/diagnose.ts';
export { blameDirective, findDirective } from './findings/directives.ts';
export type {
  Certificate,
  DeniedPath,
  Exit,
  HostFacts,
  Link,
  Network,
  Service,
  Volume,
} from './findings/facts.ts';
export { reportRule } from './findings/filters.ts';
export {
  createFinding,
  type Finding,
  isCritical,
  listCriticalHosts,
  readDetails,
  type Severity,
  sortFindings,
} from './findings/finding.ts';
export {
  formatCommand,
  formatDuration,
  formatFinding,
  formatList,
  formatLogCommand,
  formatSize,
} from './findings/format.ts';
export { findOddOnes, type Odd } from './findings/groups.ts';
export { addLastErrors, quoteLastError } from './findings/last-error.ts';
export { assignBlame, listPairs, type Pair } from './findings/links.ts';
export type { Protocol } from './findings/losses.ts';
export { checkNames } from './findings/names.ts';
export { checkPorts, listLoopbackListeners } from './findings/ports.ts';
export { viewBasics } from './findings/service.ts';
export { groupShared } from './findings/shared.ts';
export { checkFolder } from './findings/storage.ts';
export { checkTraffic } from './findings/traffic.ts';
export { checkUnit, listBootObstacles, reportUnrunnable } from './findings/unit.ts';
export {
  type Blame,
  findCurrentFailure,
  type HostView,
  hasJustStarted,
  rateUntilRestart,
  type ServicePort,
  type Traits,
  type UnitView,
} from './findings/view.ts';
export { groupBy, quoteWords } from './model/change.ts';
export { fewestInodes, isFull, largestOf, readRoom, shortShare } from './model/disk-usage.ts';
export { ChangesError } from './model/error.ts';
export { type Gap, noAnswerInTime, notRunCode, type Topics } from './model/gaps.ts';
export type { Host, HostBasics, Offset } from './model/host.ts';
export {
  maskLikelySecrets,
  maskLine,
  mayNameSecret,
  quoteText,
  secretMarker,
  shieldQuote,
} from './model/mask.ts';
export { type HostNetwork, readHostNetwork, reportLogin } from './model/network.ts';
export { linesOf, readSections, type Section, type Sections } from './model/sections.ts';
export { readProperty } from './model/snapshot.ts';
export type { Storage } from './model/storage.ts';
export { readUnit } from './model/unit.ts';
export { isLoopback, withPort } from './network/addresses.ts';
export { type Block, describeRule, policyRule } from './network/blocks.ts';
export { type NodeEnd, traceTraffic } from './network/traffic.ts';
export { type Fleet, unsupportedCode } from './shell/call.ts';
export {
  type Addition,
  type Commands,
  type Depth,
  type Profile,
  sectionScript,
  writeNetworkScript,
  writeProbesPrelude,
  writeUnitPrelude,
} from './shell/script.ts';
export { createSsh, type Ran, type Run } from './shell/ssh.ts';
