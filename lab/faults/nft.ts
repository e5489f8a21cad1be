// Loads rules with `nft`, here or in the network namespace of a process.
import { LabError, lastLines } from '../system/error.ts';
import { adviseInstall } from '../system/install-advice.ts';
import { attempt } from '../system/run.ts';

/** Loads the rules atomically, in the network namespace of process `pid` if given. */
export async function runNft(rules: string, pid?: number): Promise<void> {
  const inside = pid === undefined ? [] : ['nsenter', '--target', String(pid), '--net'];
  const { failed, code, exitCode, stderr } = await attempt([...inside, 'nft', '-f', '-'], {
    input: rules,
  });
  if (!failed) return;
  if (code === 'ENOENT' || exitCode === 127 || /nft: No such file/.test(stderr))
    throw new LabError(
      'filter-missing',
      `Network faults need \`nft\`, which is not installed: ${adviseInstall(['nft'])}`,
    );
  throw new LabError('filter-refused', 'Could not set the packet filter', lastLines(stderr));
}
