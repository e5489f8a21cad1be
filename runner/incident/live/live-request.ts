// What the engine asks for when it begins a live run.
import type { Plan } from '../../model/plan.ts';
import type { OpenedPages, PageOptions } from '../../project/pages/open-pages.ts';
import type { Io } from '../../system/io.ts';
import type { Found } from './journal/find.ts';

export interface LiveOptions extends Pick<PageOptions, 'config'> {
  /** The path of the journal, in place of a new file in `.runbook/journal/`. */
  readonly journal?: string | undefined;
  /** The alert for which the run is started. */
  readonly alertName?: string | undefined;
  readonly rollback?: boolean;
  readonly undo?: boolean;
  /** The run is for practice, on the page's fixture. */
  readonly fixture?: boolean;
}

export interface LiveRequest {
  readonly plan: Plan;
  readonly opened: OpenedPages;
  /** The variables of the shells. */
  readonly env: Readonly<Record<string, string>>;
  readonly lead: 'person' | 'assistant' | 'nobody';
  /** The name of the target, or else that of the local shell or the fixture. */
  readonly place: string;
  readonly options: LiveOptions;
  /** The journal that this run continues, undoes or rolls back. */
  readonly found?: Found | undefined;
  readonly io: Io;
}
