// `runbook mcp …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { McpOptions } from './action.ts';

export function addMcp(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('mcp')
    .description(
      'start a server for assistants (Model Context Protocol) that finds, reads and runs these runbooks; steps that change something wait for `runbook approve`',
    )
    .argument(...pathsArgument)
    .option(
      '--target <name>',
      'run the steps on this target from the config (default: `defaultTarget`, or local)',
    )
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook mcp docs', 'on standard input and output, for the configuration of an assistant'],
        ['runbook mcp docs --target production', 'run the steps on a target, under its policy'],
      ]),
    )
    .action(async (paths: string[], options: McpOptions) => {
      const { mcpCommand } = await import('./action.ts');
      onExit(await mcpCommand(paths, options, io));
    });
}
