// Adds the runs of `verify` and of the full run to the committed records.
import {
  addToRecord,
  findCommit,
  hasFinished,
  type RunReport,
  summarizeRuns,
} from '../../runner/index.ts';

/** By the kind of hosts. Runs on other hosts prove less, and are not recorded. */
const records = {
  machine: 'src/assets/record/hosts.json',
  kubernetes: 'src/assets/record/kubernetes.json',
};

/** Returns one sentence for each record that has changed. */
export async function recordRuns({ runbooks, environment }: RunReport): Promise<readonly string[]> {
  const root = process.cwd();
  const commit = environment['commit'] ?? findCommit(root);
  const runs = summarizeRuns(
    { runbooks: runbooks.filter(hasFinished), environment: commit ? { commit } : {} },
    { root, cwd: root, env: process.env, keepsOutput: true },
  );
  const sentences: string[] = [];
  for (const [hosts, file] of Object.entries(records)) {
    const own = runs.filter((run) => run.hosts === hosts);
    if (own.length === 0) continue;
    await addToRecord(file, own, root);
    const passed = own.filter(({ outcome }) => outcome === 'pass').length;
    sentences.push(
      `Added to ${file}: ${passed} passed, ${own.length - passed} did not. Commit it to publish them.`,
    );
  }
  return sentences;
}
