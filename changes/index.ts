// What changed on a host since a systemd service last worked, and how to take one change back.
export { type Inquiry, listChanges } from './commands/list.ts';
export { installRecorder, recordHosts, uninstallRecorder } from './commands/recorder.ts';
export type { Report } from './commands/report.ts';
export { revertChange, undoRevert } from './commands/revert.ts';
export { type Fleet, type Profile, unsupportedCode } from './host/call.ts';
export { ChangesError } from './model/error.ts';
export { quoteText } from './model/mask.ts';
export { readProperty } from './model/snapshot.ts';
