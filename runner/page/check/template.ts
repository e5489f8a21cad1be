// The sections that every runbook must have, in order, if a team's config names any.
import { allSteps } from '../../model/outline.ts';
import type { Runbook } from '../../model/runbook.ts';

export interface TemplateSection {
  /** Title of the level-2 heading; case-insensitive. */
  readonly title: string;
  /**
   * `table`: the section must contain a table.
   * `steps`: any section with steps is accepted, whatever its title.
   */
  readonly contains?: 'table' | 'steps';
  /** `decision`: a page that has one, or names its tools' refusals, does not need the section. */
  readonly unless?: 'decision';
}

/** Empty: no section is required. */
export type Template = readonly TemplateSection[];

/** Returns the accepted titles in lower case. A procedure says when to use it, and the page of an alert explains that alert instead. */
export function listTitles({ title }: TemplateSection): readonly string[] {
  const own = title.toLowerCase();
  return own === 'when to use' ? [own, 'what this means'] : [own];
}

/** Returns the sections that this page must have. */
export function listRequired(template: Template, page: Runbook): Template {
  const decides = allSteps(page).some(({ decision, refusals }) => decision ?? refusals);
  return template.filter(({ unless }) => !(decides && unless === 'decision'));
}
