// Puts the pages of a document under the runner's state machine.
import { incidentFragment, listAwaited, SiteLibrary } from '../../../runner/incident/log/index.ts';
import { fillInAlert } from '../alert.ts';
import { startDashboardLinks } from '../dashboard-links.ts';
import { all, element } from '../dom.ts';
import { startInlineCommands } from '../inline-commands.ts';
import { showOldChecks } from '../old-checks.ts';
import type { RunbookPage, StepValues, ValueSource } from '../page.ts';
import { withDefaults } from '../values.ts';
import { startAnswers } from './answers.ts';
import { startBar } from './bar.ts';
import { startBasis } from './basis.ts';
import { startLoop, startRemedyEnd } from './blocks.ts';
import { startDemo } from './demo.ts';
import { startFilling } from './fill-text.ts';
import { startGuideButton } from './guide-button.ts';
import { revealTarget, startNavigation } from './navigation.ts';
import { openIncident, startChooser } from './open.ts';
import { startOpenWork } from './open-work.ts';
import { showProgress } from './progress.ts';
import { keepReadingPlace } from './reading-place.ts';
import { showResult } from './result.ts';
import { Session } from './session.ts';
import { fillInSilence } from './silence.ts';
import { startSql } from './sql.ts';
import { StepView } from './step-view.ts';
import { removeOldIncidents } from './store.ts';
import { watchWarnings } from './warnings.ts';

/** `isLazy`: a page is only taken over when it comes into view. */
export async function startIncident(
  pages: readonly RunbookPage[],
  published: ConstructorParameters<typeof SiteLibrary>[0],
  isLazy: boolean,
): Promise<void> {
  const [first] = pages;
  if (first === undefined) return;
  // The file with all runbooks has its styles already.
  if (!isLazy) await loadStyles(first);
  // The first command does not need these, so the first script leaves them to this one.
  keepReadingPlace(() => {
    for (const page of pages) {
      startInlineCommands(page);
      startDashboardLinks(page);
      showOldChecks(page.root);
      fillInSilence(page.root, page.link.labels);
    }
  });
  const session = new Session(new SiteLibrary(published), pages);
  // A row of an older page may mean something else by now.
  if (!first.root.querySelector(`[data-version="${session.library.getPage(first.file).sha256}"]`))
    throw new Error('The page and its steps are from different builds');
  removeOldIncidents();
  await openIncident(session, first);
  startNavigation(session);
  keepReadingPlace(() => {
    for (const page of pages) {
      if (isLazy) followOnceInView(session, page);
      else followPage(session, page);
    }
    startBar(session);
  });
  revealTarget(session);
  watchWarnings(session);
  addEventListener(
    'hashchange',
    () => location.hash.startsWith(incidentFragment) && location.reload(),
  );
}

function loadStyles({ root }: RunbookPage): Promise<unknown> {
  const href = root.querySelector('[data-styles]')?.getAttribute('data-styles') ?? '';
  return new Promise((onload, onerror) => {
    document.head.append(element('link', { rel: 'stylesheet', href, onload, onerror }));
  });
}

function followOnceInView(session: Session, page: RunbookPage): void {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    keepReadingPlace(() => followPage(session, page));
  });
  observer.observe(page.root);
}

function followPage(session: Session, page: RunbookPage): void {
  const { root } = page;
  const views = all(root, '[data-steps]').map((group) => new StepView(session, page, group));
  page.source = createSource(session, page, views);
  for (const [name, value] of Object.entries(page.typed)) page.source.write(name, value, false);
  for (const view of views) {
    startAnswers(view);
    startBasis(view);
    startFilling(view);
    startSql(view);
    page.watch(() => showResult(view));
  }
  for (const block of all(root, '[data-loop]')) startLoop(block, views);
  for (const end of all(root, '.remedy-end')) startRemedyEnd(end, views);
  const demo = root.querySelector<HTMLElement>('[data-demo]');
  if (demo) startDemo(demo, views);
  startChooser(session, page);
  startOpenWork(session, page);
  startGuideButton(page);
  page.watch(() => hideOtherTabs(root));
  page.watch(() => showProgress(session, page));
  session.watch(() => {
    const { alert, file = page.file } = session.current?.incident ?? {};
    // A page that another one has led to must not look as if its own alert had fired.
    for (const each of all(root, '.alerts [data-alert]'))
      each.hidden = alert ? each.dataset['alert'] !== alert : file !== page.file;
    if (session.current?.incident.file === page.file) {
      fillInAlert(root, session.current.incident);
      fillInSilence(root, session.current.incident.labels);
    }
    page.refresh();
  });
}

/** In the table of contents. */
function hideOtherTabs(root: HTMLElement): void {
  for (const panel of all(root, '[data-tab]')) {
    const id = CSS.escape(panel.querySelector('[id]')?.id ?? '');
    for (const item of all(
      root,
      `:is(starlight-toc, mobile-starlight-toc) li:has(> [href="#${id}"])`,
    ))
      item.hidden = panel.hidden;
  }
}

function createSource(
  session: Session,
  page: RunbookPage,
  views: readonly StepView[],
): ValueSource {
  const { file, parameters, tabs, link, source } = page;
  return {
    read() {
      const { state, program, variables } = session.getReplay(file).cursor;
      const isRunning = state.stack.some((frame) => program.getBody(frame).file === file);
      const own = Object.entries((!isRunning && views[0]?.offer.cursor.variables) || {}).filter(
        ([name]) => !(name in tabs),
      );
      return withDefaults({ ...variables, ...Object.fromEntries(own) }, parameters);
    },
    readStep(group) {
      const view = views.find((each) => each.group === group);
      return view ? readStepValues(view) : source.readStep(group);
    },
    write(name, value, isFinal) {
      if (session.id || !(name in tabs)) return session.type(file, name, value, isFinal);
      // Looking at a tab does not begin an incident.
      Object.assign(name in link.values ? link.values : tabs, { [name]: value });
      session.refresh();
    },
  };
}

function readStepValues({ offer, session }: StepView): StepValues {
  const { needs, values, refusals, cursor } = offer;
  const lacking = needs.filter(
    ({ name, isOptional, isSetInShell, isForCheck, list }) =>
      !(name in values) &&
      !isOptional &&
      (isForCheck || !isSetInShell) &&
      (!list || name in refusals) &&
      session.library.names.has(name),
  );
  return {
    needs,
    values,
    refusals,
    asked: [...new Set([...listAwaited(cursor), ...lacking].map(({ name }) => name))],
  };
}
