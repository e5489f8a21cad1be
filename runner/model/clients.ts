// The clients that run the steps which are not shell code. A client is a command that reads a step from standard input.
import type { Step } from './runbook.ts';

/** Commands, by the name of a language or by the value of `client=`. */
export type Clients = Readonly<Record<string, string>>;

export const builtInClients: Clients = {
  sql: 'psql',
  python: 'python3 -',
  node: 'node --input-type=module -',
};

export function needsClient({ language }: Pick<Step, 'language'>): boolean {
  return language !== 'shell' && language !== 'text';
}

export function nameClient({ client, language }: Step): string {
  return client ?? language;
}

/** Returns the whole command line that reads the step. It is undefined for shell code, and for a client that nobody has named. */
export function findCommand(step: Step): string | undefined {
  const command = step.command ?? findClient(builtInClients, step);
  if (command === undefined || step.language !== 'sql') return command;
  // The options are long ones, so that any program other than psql refuses them.
  return `${command} --no-psqlrc --quiet --set=ON_ERROR_STOP=1 --file=-`;
}

export function findClient(clients: Clients, step: Step): string | undefined {
  const name = nameClient(step);
  return needsClient(step) && Object.hasOwn(clients, name) ? clients[name] : undefined;
}
