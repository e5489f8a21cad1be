// The planned procedures of earlier releases, which today's tools must still be able to execute.
import { execa } from 'execa';

/** The commits of the releases whose pages people may have copied. */
const releases = ['aa9f77ea', '4d5e355a'];
const folders = ['content/_scenarios/planned/', 'content/_scenarios/upgrades/'];

/** Each is named as git names a file of a commit: `COMMIT:PATH`. */
export async function listReleasedScenarios(): Promise<readonly string[]> {
  const lists = await Promise.all(releases.map(listScenariosOf));
  return lists.flat();
}

async function listScenariosOf(commit: string): Promise<readonly string[]> {
  const { failed, stdout } = await execa({
    reject: false,
    lines: true,
  })`git ls-tree --name-only ${commit} ${folders}`;
  // Its test then fails, and says that the checkout lacks the commit.
  if (failed) return [`${commit}:content/_scenarios/planned`];
  return stdout.filter((file) => file.endsWith('.md')).map((file) => `${commit}:${file}`);
}
