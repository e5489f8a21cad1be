// The incident of this tab: appends to its log, stores it, and tells the page.
import {
  type Entry,
  type EntryOf,
  type Incident,
  incidentLimits,
  omitAnswers,
  omitPaste,
  Replay,
  type SiteLibrary,
} from '../../../runner/incident/log/index.ts';
import type { RunbookPage } from '../page.ts';
import { readIncident, writeIncident } from './store.ts';
import { t } from './text.ts';

type Untimed<Each> = Each extends Entry ? Omit<Each, 'at'> : never;

export class Session {
  readonly library: SiteLibrary;
  /** Those in this document. */
  readonly pages: readonly RunbookPage[];
  /** A recorded incident is never stored, and no link leads it to another page, so no real one can continue it. */
  readonly isDemo = document.querySelector('[data-demo]') !== null;
  /** Undefined while the reader only reads. */
  id: string | undefined;
  isSaved = true;
  /** For the bar, until the next entry. */
  notice = '';
  #incident: Incident | undefined;
  /** The value that is being typed. It is logged when the reader leaves the field. */
  #draft: EntryOf<'value'> | undefined;
  readonly #replays = new Map<string, Replay>();
  readonly #watchers: (() => void)[] = [];

  constructor(library: SiteLibrary, pages: readonly RunbookPage[]) {
    this.library = library;
    this.pages = pages;
    const reload = (): void => {
      this.#reload();
      this.refresh();
    };
    addEventListener('storage', reload);
    addEventListener('pageshow', reload);
    addEventListener('hashchange', () => this.#markHistory());
    addEventListener('pagehide', () => this.#draft && this.append(this.#draft.file));
  }

  get current(): Replay | undefined {
    return this.#incident && this.getReplay(this.#incident.file);
  }

  /** That of the incident, or else of the one that would begin on this page. */
  getReplay(file: string): Replay {
    const key = this.#incident?.file ?? file;
    const known = this.#replays.get(key);
    if (known) return known;
    const incident = this.#incident ?? this.#describeStart(file);
    const draft = this.#draft && (this.#incident || this.#draft.file === file) ? [this.#draft] : [];
    const replay = new Replay(this.library, {
      ...incident,
      entries: [...incident.entries, ...draft],
    });
    this.#replays.set(key, replay);
    return replay;
  }

  /** Without an id, it is stored as a new one. */
  open(incident: Incident, id = crypto.getRandomValues(new Uint32Array(2)).join('')): void {
    this.library.getPage(incident.file);
    this.id = id;
    this.#incident = incident;
    this.#draft = undefined;
    this.isSaved = this.isDemo || writeIncident(id, incident);
    this.#markHistory();
    this.refresh();
  }

  /** The first entry begins an incident on the page `file`. */
  append(file: string, ...added: readonly Untimed<Entry>[]): void {
    this.#reload();
    const incident = this.#incident ?? this.#describeStart(file);
    const at = new Date().toISOString();
    const entries = [
      ...incident.entries,
      ...(this.#draft ? [this.#draft] : []),
      ...added.map((entry) => ({ ...entry, at })),
    ];
    const isFull = entries.length > incidentLimits.entries;
    this.notice = isFull ? t('incident.full') : '';
    this.open(isFull ? incident : { ...incident, entries }, this.id);
  }

  /** Removes the pasted text of one step, or of all. The answers stay, and so does the reader's place. */
  deletePastes(step?: Pick<EntryOf<'result'>, 'file' | 'step'>): void {
    this.#reload();
    if (this.#incident === undefined) return;
    const entries = this.#incident.entries.map((entry) => {
      if (entry.kind !== 'result') return entry;
      const isOfStep = entry.step === step?.step && (entry.file ?? step.file) === step.file;
      return step === undefined || isOfStep ? omitPaste(entry) : entry;
    });
    this.open({ ...this.#incident, entries }, this.id);
  }

  type(file: string, name: string, value: string, isFinal: boolean): void {
    if (this.#draft && this.#draft.name !== name) this.append(this.#draft.file);
    this.#draft = { kind: 'value', at: new Date().toISOString(), file, name, value };
    if (isFinal) this.append(file);
    else this.refresh();
  }

  watch(show: () => void): void {
    this.#watchers.push(show);
    show();
  }

  refresh(): void {
    this.#replays.clear();
    for (const show of this.#watchers) show();
  }

  #describeStart(file: string): Incident {
    const page = this.pages.find((each) => each.file === file);
    return {
      format: 1,
      startedAt: new Date().toISOString(),
      file,
      alert: history.state?.alert,
      labels: page?.link.labels ?? {},
      values: {
        ...page?.tabs,
        ...omitAnswers(this.library.getPage(file), page?.link.values ?? {}),
      },
      entries: [],
    };
  }

  /** Another tab may have added to it. */
  #reload(): void {
    if (this.id && this.isSaved) this.#incident = readIncident(this.id) ?? this.#incident;
  }

  /** A reload, or the back button, then continues the incident. */
  #markHistory(): void {
    if (this.id && !this.isDemo) history.replaceState({ ...history.state, incident: this.id }, '');
  }
}
