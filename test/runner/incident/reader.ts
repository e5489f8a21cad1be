// Follows pages as the browser does, and stores the incident as JSON between any two actions.
import {
  answerWithClick,
  answerWithOutput,
  assessOffer,
  type Block,
  confirmOutput,
  createOverride,
  type Entry,
  findHolds,
  type Incident,
  offerStep,
  parseIncident,
  Replay,
  readOfferStatus,
  SiteLibrary,
  sumUpSteps,
} from '../../../runner/incident/log/index.ts';
import { parseRunbook, publishPage } from '../../../runner/index.ts';
import { page } from '../plan/walk/walk-pages.ts';

const at = '2026-01-05T03:12:00Z';

/** The pages are `p.md`, `q.md` and `r.md`. */
export function createReader(texts: readonly string[], start: Partial<Incident> = {}) {
  const pages = texts.map((text, index) => {
    const path = `${'pqr'[index]}.md`;
    const { runbook, diagnostics } = parseRunbook({
      path,
      text: text.startsWith('---') ? text : page(text),
    });
    if (diagnostics.length > 0) throw new Error(diagnostics[0]?.message);
    return publishPage(runbook, `/${'pqr'[index]}/`, (link) => link);
  });
  const library = new SiteLibrary(JSON.parse(JSON.stringify(pages)));
  const incident = {
    format: 1,
    startedAt: at,
    labels: {},
    values: {},
    entries: [] as Entry[],
    ...start,
  };
  const replay = () =>
    new Replay(library, { ...parseIncident(JSON.stringify(incident)), file: 'p.md' });
  const find = (id: string) =>
    pages
      .map(({ file }) => ({ file, steps: [library.findStep(file, id)] }))
      .find(({ steps }) => steps[0]) as unknown as Block;
  const offer = (id: string) => offerStep(replay(), find(id).file, find(id).steps);
  const listHolds = (id: string) =>
    findHolds(assessOffer(replay(), find(id).file, find(id).steps, offer(id)));
  const add = (...entries: readonly object[]) =>
    incident.entries.push(...entries.map((entry) => ({ ...entry, at }) as Entry));
  return {
    replay,
    offer,
    add,
    next() {
      const { position, halt } = replay().cursor;
      return position
        ? offer(position.step.id).command.text.replaceAll('\n', '; ')
        : (halt?.reason ?? 'the end');
    },
    hasResult(id: string) {
      const { state } = readOfferStatus(replay(), find(id).file, find(id).steps[0], offer(id));
      return !['not-done', 'outdated', 'undone'].includes(state);
    },
    /** Returns the state that the list of steps shows for these together. */
    state: (...ids: [string, ...string[]]) =>
      sumUpSteps(
        replay(),
        find(ids[0]).file,
        ids.flatMap((id) => find(id).steps),
      ),
    obstacles: (id: string) =>
      assessOffer(replay(), find(id).file, find(id).steps, offer(id)).map(({ kind }) => kind),
    grant: (id: string, entry: object) =>
      add({ file: find(id).file, step: id, values: offer(id).values, ...entry }),
    answer: (id: string, text: string) => answerWithOutput(replay(), find(id), text),
    holds: (id: string) => listHolds(id).map(({ step, reason }) => `${step.id} ${reason}`),
    override: (id: string) =>
      add(createOverride({ file: find(id).file, step: find(id).steps[0] }, listHolds(id))),
    type: (name: string, value: string, file = 'p.md') => add({ kind: 'value', file, name, value }),
    click: (id: string, row?: number, captured = {}) =>
      add(...answerWithClick(replay(), find(id), row, captured)),
    async paste(id: string, text: string) {
      const { entries } = await answerWithOutput(replay(), find(id), text);
      add(...entries);
      return entries;
    },
    async confirm(id: string) {
      const pasted = incident.entries.at(-1);
      if (pasted?.kind !== 'result') throw new Error('There is no output to confirm');
      add(...(await confirmOutput(replay(), find(id), pasted)));
    },
  };
}
