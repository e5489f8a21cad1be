// Gives a step the command of its client. That command is shell code, so it may read variables too.
import { type Clients, findClient } from '../../model/clients.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { readShellFacts } from './facts.ts';

/** Returns the step with the command that `clients` names for it, if they name one. */
export function chooseClient(step: Step, clients: Clients = {}): Step {
  const command = findClient(clients, step);
  if (command === undefined) return step;
  return { ...step, command, commandReads: readShellFacts(command).reads ?? [] };
}

export function withClients(page: Runbook, clients: Clients | undefined): Runbook {
  if (clients === undefined) return page;
  const choose = (step: Step): Step =>
    chooseClient(step.undo ? { ...step, undo: choose(step.undo) } : step, clients);
  const sections = page.sections.map((each) => ({ ...each, steps: each.steps.map(choose) }));
  return { ...page, sections };
}
