// Reads a table of commands that the config either has itself, or leaves to a module that computes it.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UserError } from '../../errors.ts';
import { importUrl } from '../../system/import-url.ts';
import type { CommandTable } from './runbook-config.ts';

/** `key` names it in the config, for messages. `folder` is that of the config file. */
export async function loadCommandTable(
  given: CommandTable | string,
  key: string,
  folder: string,
): Promise<CommandTable> {
  if (typeof given !== 'string') return given;
  const module = await importUrl(pathToFileURL(resolve(folder, given))).catch((error: Error) => {
    throw new UserError(`\`${given}\` in \`${key}\` could not be loaded: ${error.message}`);
  });
  const { commandTableSchema } = await import('./config-schema.ts');
  const { data } = commandTableSchema.safeParse(module['commands']);
  if (data !== undefined) return data;
  throw new UserError(
    `Unexpected export \`commands\` of \`${given}\` in \`${key}\`, expected an object with a list of texts for each command`,
  );
}
