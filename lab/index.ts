// The only entry point of the lab: hosts, their supervisor, faults that act from outside, and monitoring, for any system.

export { createRecorder, type LabState } from './audit/recorder.ts';
export { startKubernetes } from './containers/kubernetes.ts';
export { whyNoContainers } from './containers/programs.ts';
export { type Sandbox, startSandbox } from './containers/sandbox.ts';
export { type Fault, type FaultSelector, isSelected, linkEffects } from './faults/fault.ts';
export type { Direction, LinkEffect } from './faults/link.ts';
export { NetworkFaults } from './faults/network.ts';
export { type ActiveFault, type FaultChange, FaultRegistry } from './faults/registry.ts';
export { serveAsRelay } from './faults/relay.ts';
export { Throttle } from './faults/throttle.ts';
export type { Isolation } from './hosts/kind.ts';
export { kindOf } from './hosts/kinds.ts';
export { nsenter, ownSandbox, type SandboxRecord } from './hosts/sandbox.ts';
export { type Furnishing, finishFurnishing, furnishDisk, noGreeting } from './lived-in/furnish.ts';
export { drawHabits, type Firewall, firewallPackages } from './lived-in/habits.ts';
export { scriptPath } from './location.ts';
export { reserveAddresses } from './loopback/addresses.ts';
export { rememberProcess } from './loopback/leftovers.ts';
export {
  authorizeKey,
  chownToOwner,
  createKey,
  type SshKey,
  writeHostNames,
} from './machines/access.ts';
export { groupOf } from './machines/control-groups.ts';
export { allowReboots, type DebianImage, hashOf, provideDebian } from './machines/debian.ts';
export { describeUnfitFolder, isOnOverlay } from './machines/disk-folder.ts';
export { findInotifyShortage } from './machines/inotify.ts';
export { Machine } from './machines/machine.ts';
export { createBridge } from './machines/network.ts';
export { provideNode } from './machines/node-binary.ts';
export { providePackages } from './machines/packages.ts';
export { probeMachines } from './machines/probe.ts';
export { prepareReset } from './machines/reset.ts';
export { followUnit, startScript } from './machines/unit.ts';
export { attachVolume, type DataVolume, detachVolume } from './machines/volume.ts';
export { type AlertingRule, type Labels, selector } from './monitoring/history.ts';
export { drillMark, type Notification } from './monitoring/notification.ts';
export { monitoringPorts, startMonitoringPrograms } from './monitoring/programs.ts';
export { type AlertmanagerFile, redirectReceivers } from './monitoring/receivers.ts';
export { startNamespaceHosts } from './namespaces/hosts.ts';
export { becomeRoot } from './namespaces/privileges.ts';
export { whyNoNamespaces, whyNoPacketFilter } from './namespaces/probe.ts';
export { layersFolder } from './state/labs.ts';
export { draftRecord, type LabRecord, type StoredLab, supervisorFiles } from './state/record.ts';
export { LabStore } from './state/store.ts';
export {
  askSupervisor,
  type ControlRequest,
  longestSocketPath,
  shareControl,
} from './supervisor/control.ts';
export { endLab, launchLab } from './supervisor/launch.ts';
export type { Outcome, Problem } from './supervisor/protocol.ts';
export { reap } from './supervisor/reaper.ts';
export { note, type Supervisor, supervise } from './supervisor/supervisor.ts';
export { useSystemDefaults } from './system/defaults.ts';
export { LabError, type LabErrorCode } from './system/error.ts';
export { identifyProcess, namespaceOf, type ProcessIdentity } from './system/identity.ts';
export { adviseInstall } from './system/install-advice.ts';
export { childrenOf, isRunByRoot, visiblePid } from './system/processes.ts';
export { run } from './system/run.ts';
