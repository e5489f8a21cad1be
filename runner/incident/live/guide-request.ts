// The options of `runbook guide` with the parsed page.

import type { AllowedClass } from '../../model/policy.ts';
import type { Runbook } from '../../model/runbook.ts';
import type { Library } from '../../plan/library.ts';
import type { OpenedPages, PageOptions } from '../../project/pages/open-pages.ts';
import type { PlanningOptions } from '../../project/runs/select-runs.ts';
import type { Io } from '../../system/io.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { SharedIncident } from '../log/entries.ts';
import type { Fetched } from './hand-over/fetch.ts';

export interface GuideCommandOptions extends PageOptions, PlanningOptions {
  readonly target?: string;
  readonly allow?: readonly AllowedClass[];
  readonly confirm?: string;
  /** First step to run. */
  readonly from?: string;
  /** Resume a journal. */
  readonly resume?: boolean;
  /** Undo the changes of a journal. */
  readonly undo?: boolean;
  /** The id of a run to close, in place of running anything. */
  readonly close?: string;
  /** Path of the journal, instead of a file in `.runbook/journal/`. */
  readonly journal?: string;
  /** Those of `param` that the link of an alert has set. */
  readonly fromLink?: readonly string[];
  /** The alert whose name or link the caller has given. */
  readonly alertName?: string | undefined;
  /** The incident that a link has brought from a browser. */
  readonly incident?: SharedIncident;
  /** The journal that the key of a hand-over has brought from the target. */
  readonly fetched?: Fetched;
  readonly yesReadOnly?: boolean;
  /** Run on the page's fixture, for training. */
  readonly fixture?: boolean;
}

export interface GuideRequest {
  readonly opened: OpenedPages;
  readonly runbook: Runbook;
  readonly fixture: Runbook | undefined;
  /** The pages that its decisions lead to. */
  readonly library: Library | undefined;
  readonly options: GuideCommandOptions;
  readonly terminal: Terminal;
  readonly io: Io;
}
