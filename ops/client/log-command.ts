/** For hints: the command that shows why a node is not there. */
export function logCommand(node: string, lines: number): string {
  // A pod that has not started has no log.
  if (process.env['ENGRAM_STATEFULSET']) return `engram-ops doctor --node ${node}`;
  return `ssh ${node} sudo journalctl -u engram -n ${lines}`;
}
