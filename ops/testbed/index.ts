// The only entry point of Engram's test clusters. Commands for real clusters never load it.
export { checkClusterName, launchCluster } from './control/launch.ts';
export {
  actOnNode,
  changeFaults,
  getFaults,
  getStatus,
  requestRelease,
} from './control/requests.ts';
export { reuseIdleMachines } from './control/reuse.ts';
export { allClusters, describeNoClusters, selectCluster } from './control/select.ts';
export {
  amountOf,
  type ClusterFault,
  type FaultKind,
  type FaultOutcome,
  whereOf,
} from './faults/fault.ts';
export { installationOf } from './hosts/installations.ts';
export { provideBase, whyNoMachines } from './hosts/machine/base.ts';
export { provideExtraLayers } from './hosts/machine/lived-in.ts';
export { makeSecrets } from './nodes/secrets.ts';
export { plainOperatorPrefix } from './sandbox/plain-operator.ts';
export { hostPrefix, operatorPrefix } from './sandbox/prefixes.ts';
export { reexecInSandbox, runInSandbox } from './sandbox/run.ts';
export { createHome, homeFolder } from './state/home.ts';
export { asFailure } from './state/lab-failure.ts';
export { clusterFiles } from './state/layout.ts';
export { withRoomIn } from './state/no-room.ts';
export {
  type ClusterRecord,
  clusters,
  isInside,
  outsidePid,
  type Profile,
  type SelectedCluster,
} from './state/record.ts';
export { readRelease } from './state/releases.ts';
export type { ClusterSpec, Installed } from './state/spec.ts';
export type { ClusterStatus, NodeStatus, Ready } from './supervisor/control-contract.ts';
export { reapCluster, superviseCluster } from './supervisor/main.ts';
