// Says what comes next in an incident, and what a halt or the end leaves to do.

import { findValue } from '../model/aliases.ts';
import { readLabel } from '../model/parameter.ts';
import { stepKey } from '../model/route.ts';
import { splitList } from '../walk/loops.ts';
import type { PlacedStep } from '../walk/position.ts';
import { findFlaw } from './flaw.ts';
import { isDone } from './offer.ts';
import type { Replay } from './replay.ts';
import type { Standing } from './standing.ts';

/** Returns the variables with which a halted walk would go on, and the page that declares each. */
export function listAwaited({
  halt,
  move,
  program,
  variables,
  state,
}: Standing): readonly { readonly file: string; readonly name: string }[] {
  if (halt?.kind !== 'fail') return [];
  const lists = (halt.step.each ?? []).filter(
    ({ list }) => !splitList(variables[list] ?? '')?.length,
  );
  if (lists.length > 0) return lists.map(({ list }) => ({ file: halt.file, name: list }));
  const row = move.event.kind === 'result' ? move.event.row : undefined;
  const way = program.source.route?.ways[stepKey(halt.file, halt.step)]?.[row ?? -1];
  if (way === undefined || !('course' in way) || way.course === undefined) return [];
  const { file, parameters } = program.getBody({ procedure: way.course, hasSetup: false });
  return parameters
    .filter(({ type }) => type !== 'secret')
    .flatMap((parameter) => {
      const value =
        findValue(parameter, variables) ?? readLabel(parameter, state.labels) ?? parameter.default;
      return value === undefined || findFlaw(value, parameter)
        ? { file, name: parameter.name }
        : [];
    });
}

/** Returns the first step of a Teardown that is still to do, on the pages that were used. */
export function findCleanup({ library, visits }: Replay): PlacedStep | undefined {
  const files = [...new Set(visits.map(({ file }) => file))].toReversed();
  return files
    .flatMap((file) =>
      library
        .getPage(file)
        .sections.flatMap(({ role, steps }) =>
          role === 'teardown' ? steps.map((step) => ({ file, step })) : [],
        ),
    )
    .find(({ step }) => !visits.some((visit) => visit.step === step && isDone(visit)));
}

/** Returns the step that runs again when the procedure at this standing ends. */
export function findReturn({ state: { stack }, program }: Standing): PlacedStep | undefined {
  const caller = stack[stack.findLastIndex(({ kind }) => kind === 'remedy') - 1];
  const step = caller && stack.at(-1)?.kind !== 'stop' ? program.findStep(caller) : undefined;
  return caller && step && { file: program.getBody(caller).file, step };
}

/** Returns what the incident is about now: the elements of its loops, or else the values that an alert or the reader gives. */
export function listSubjects({ library, incident, standing }: Replay): readonly string[] {
  const { position, variables } = standing;
  const elements = Object.values(position?.elements ?? {});
  if (elements.length > 0) return elements;
  const parameters = [position?.file ?? [], incident.file]
    .flat()
    .flatMap((file) => library.getPage(file).runbook?.parameters ?? []);
  const values = parameters.flatMap((parameter) => {
    const value = variables[parameter.name];
    const isSubject = (parameter.label || parameter.default === undefined) && !parameter.choices;
    return isSubject && value && value !== parameter.default && !findFlaw(value, parameter)
      ? value
      : [];
  });
  const isChoice = (value: string) => parameters.some(({ choices }) => choices?.includes(value));
  const ofLink = Object.values(incident.values).filter((value) => !isChoice(value));
  return [...new Set(values.length > 0 ? values : ofLink)].slice(0, 2);
}
