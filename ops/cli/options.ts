// Shared by several command groups.
import { Command, Option } from 'commander';

/** Sets the exit code of the program. Not needed for 0. */
export type SetExitCode = (code: number) => void;

export const json = () => new Option('--json', 'print JSON');

export const cluster = () =>
  new Option('--cluster <name>', 'name of the cluster; default: the only one that is running').env(
    'ENGRAM_CLUSTER',
  );

export const nodes = () =>
  new Option('--nodes <nodes>', 'nodes to contact, of any cluster: host, host:port or URL').env(
    'CLUSTER_NODES',
  );

export const during = () =>
  new Option('--during <why>', 'work under the maintenance mark with this reason');

/** The options on the command line, without defaults. */
export function givenOptions(command: Command): Readonly<Record<string, string>> {
  const all = Object.entries(command.opts());
  return Object.fromEntries(all.filter(([name]) => command.getOptionValueSource(name) === 'cli'));
}

export function examples(lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  $ engram-ops ${line}`).join('\n')}\n`;
}

/** Its subcommands are of this class too. */
export class OpsCommand extends Command {
  override createCommand(name?: string): OpsCommand {
    return new OpsCommand(name);
  }

  /** The options of a command that works on any cluster. */
  clusterOptions(): this {
    return this.addOption(nodes()).addOption(cluster()).addOption(json());
  }

  examples(...lines: readonly string[]): this {
    return this.addHelpText('after', examples(lines));
  }
}

/** The option of every procedure that shows its plan. */
export const plan = () =>
  new Option('--dry-run', 'check every precondition, print the plan, and change nothing');
