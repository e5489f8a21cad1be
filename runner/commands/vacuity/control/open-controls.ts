// The stored verdicts of control runs. They also depend on the files beside the fixture and the scenario.
import { readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Io } from '../../../cli/io.ts';
import { type OpenedVerdicts, openVerdicts } from '../../../cli/open-verdicts.ts';
import type { PreparedRuns } from '../../../cli/prepare-runs.ts';
import type { Plan } from '../../../model/plan.ts';
import { type InputFiles, readInputFiles } from '../../../reuse/input-files.ts';

export function openControls(prepared: PreparedRuns, isFresh: boolean, io: Io): OpenedVerdicts {
  const store = openVerdicts(prepared, isFresh, io);
  const folders = new Map<string, InputFiles>();
  const readBeside = ({ fixture, scenario }: Plan): readonly InputFiles[] =>
    [fixture ?? [], scenario ?? []].flat().map(({ file }) => {
      const folder = dirname(resolve(io.cwd, file));
      const files = folders.get(folder) ?? readInputFiles(listOtherFiles(folder), folder);
      folders.set(folder, files);
      return files;
    });
  // The key covers every field of a plan. This one also keeps controls apart from the runs of pages.
  const addHashes = (plan: Plan) => ({
    ...plan,
    control: readBeside(plan).map(({ hash }) => hash),
  });
  return {
    find: (plan) => store.find(addHashes(plan)),
    keep(plan, report) {
      const isStale = readBeside(plan).some((files) => files.haveChanged());
      store.keep(addHashes(plan), isStale ? undefined : report);
    },
    close: store.close,
  };
}

/** Without Markdown: an edit of one scenario or fixture must not repeat the others. */
function listOtherFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) =>
      !/\.(?:mdx?|markdown)$|(?:^|\/)(?:\.git|\.runbook|node_modules)\//i.test(name) &&
      statSync(join(folder, name), { throwIfNoEntry: false })?.isFile(),
  );
}
