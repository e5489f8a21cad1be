// Reads what tests depend on besides their pages: the config, files and variables.
import { dirname, relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import { containsSecret } from '../../mask/secrets.ts';
import type { Plan } from '../../model/plan.ts';
import { digest } from '../../page/digests.ts';
import { foldersUpwards } from '../../plan/resolve-link.ts';
import { defaultRecord, findRecords } from '../../results/files/committed-record.ts';
import {
  FileDigests,
  listDeclared,
  listFiles,
  listTestFiles,
} from '../../results/files/input-files.ts';
import type { Surroundings } from '../../results/record/inputs.ts';
import type { Io } from '../../system/io.ts';
import { version } from '../../system/version.ts';
import { loadCommandTable } from '../config/command-table.ts';
import type { LoadedConfig } from '../config/config.ts';
import { digestUndeclared } from './undeclared-files.ts';

export interface Snapshot {
  readonly surroundingsOf: (plan: Plan) => Surroundings;
  /** Why the files could not be read. No run holds then. */
  readonly problem?: UserError;
}

/** Returns a function that looks at the files as they are when it is called. Only its first call reads them all. */
export async function watchSurroundings(
  settings: LoadedConfig,
  { cwd, env }: Pick<Io, 'cwd' | 'env'>,
): Promise<(plans: readonly Plan[]) => Snapshot> {
  const { config, folder: root } = settings;
  const table = await loadCommandTable(config.inputs?.commands ?? {}, 'inputs.commands', root);
  const digests = new FileDigests(root);
  const { open, secret } = splitEnv(settings);
  const path = config.path?.map((each) => relative(root, resolve(root, each)));
  const { folder, passEnv, secrets, inputs, clients } = config;
  const parts = [open, path, folder, passEnv, secrets, inputs?.env, Object.keys(table)];
  const fixed = {
    runner: version,
    config: digest(clients ? [...parts, clients] : parts),
  };
  const all = { ...env, ...config.env };
  const readVariables = ({ fixture }: Plan): Surroundings['variables'] => {
    const names = [
      ...(inputs?.env ?? []),
      ...secret,
      ...Object.keys(fixture?.fixture?.requires ?? {}),
    ];
    return Object.fromEntries(
      names.flatMap((name) => (all[name] === undefined ? [] : [[name, all[name]]])),
    );
  };
  return (plans) => {
    const describe = (plan: Plan) => ({ ...fixed, variables: readVariables(plan) });
    try {
      const { commands, filesOf } = digestFiles(plans, { settings, table, digests, cwd });
      return { surroundingsOf: (plan) => ({ ...describe(plan), commands, files: filesOf(plan) }) };
    } catch (error) {
      const surroundingsOf = (plan: Plan) => ({
        ...describe(plan),
        commands: {},
        files: undefined,
      });
      return { surroundingsOf, problem: describeProblem(error) };
    }
  };
}

/** The digest of the config is committed, so it has no secret, and is the same in every checkout. */
function splitEnv({ config, folder }: LoadedConfig) {
  const pairs = Object.entries(config.env ?? {});
  const isSecret = ([name, value]: readonly [string, string]): boolean =>
    config.secrets?.includes(name) === true || containsSecret(name, value);
  return {
    open: pairs
      .filter((pair) => !isSecret(pair))
      .map(([name, value]) => [name, value.replaceAll(folder, '.')]),
    secret: pairs.filter(isSecret).map(([name]) => name),
  };
}

interface FileSource {
  readonly settings: LoadedConfig;
  readonly table: Readonly<Record<string, readonly string[]>>;
  readonly digests: FileDigests;
  readonly cwd: string;
}

function digestFiles(plans: readonly Plan[], { settings, table, digests, cwd }: FileSource) {
  const { config, folder: root } = settings;
  const byCommand = Object.entries(table).map(
    ([name, patterns]) => [name, listDeclared(patterns, root, `inputs.commands.${name}`)] as const,
  );
  const records = findRecords(config.record ?? defaultRecord, root);
  const apart = new Set([...byCommand.flatMap(([, files]) => files), ...records]);
  const digestShared = (files: readonly string[]): string =>
    digests.digest(files.filter((file) => !apart.has(file)));
  const shared = digestShared([
    ...listDeclared(config.inputs?.files ?? [], root, 'inputs.files'),
    ...(config.path ?? []).flatMap((path) => listFiles(path, root)),
  ]);
  const listAbove = ({ runbook, scenario }: Plan): readonly string[] =>
    [runbook, scenario ?? runbook].flatMap(({ file }) => [
      ...foldersUpwards(dirname(resolve(cwd, file))),
    ]);
  const ofTests = new Map(
    [...new Set(plans.flatMap(listAbove))].map((above) => [
      above,
      digestShared(listTestFiles(above)),
    ]),
  );
  // The folders above a checkout differ from one computer to the next, so those without such files do not count.
  const none = digests.digest([]);
  const undeclared =
    config.inputs?.files === undefined
      ? digestUndeclared(plans, settings, cwd, digestShared)
      : undefined;
  const filesOf = (plan: Plan): string | undefined => {
    const own = new Set(listAbove(plan).map((above) => ofTests.get(above)));
    const parts = [shared, [...own].filter((each) => each !== none)];
    if (undeclared === undefined) return digest(parts);
    const ofProject = undeclared.get(plan);
    return ofProject && digest([...parts, ofProject]);
  };
  const commands = byCommand.map(([name, files]) => [name, digests.digest(files)]);
  return { commands: Object.fromEntries(commands), filesOf };
}

function describeProblem(error: unknown): UserError {
  if (error instanceof UserError) return error;
  const { code, path } = error as NodeJS.ErrnoException;
  if (path === undefined) throw error;
  return new UserError(`Cannot read \`${path}\`, which the tests depend on (${code})`);
}
