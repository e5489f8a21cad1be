// Adds to each shell step the exit codes with which its known questions say no, so that the judge needs no parser.
import { parse } from 'unbash';
import type { Section, Step } from '../../model/runbook.ts';
import { listAnsweringCodes } from '../bash/exit-source.ts';

export function withAnsweringCodes(sections: readonly Section[]): readonly Section[] {
  return sections.map((section) => ({ ...section, steps: section.steps.map(annotate) }));
}

function annotate(step: Step): Step {
  const answeringCodes = step.language === 'shell' ? listAnsweringCodes(parse(step.code)) : [];
  return {
    ...step,
    ...(step.undo && { undo: annotate(step.undo) }),
    ...(answeringCodes.length > 0 && { answeringCodes }),
  };
}
