// Observes all that the plan of a restart needs to know.
import { hasRestartedByItself, readService, type Service } from '../../checks/restart/service.ts';
import { findAlive, type ViewRound } from '../../checks/restart/views.ts';
import { describeReason, Refusal } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import { readDisk } from '../../client/disks.ts';
import { listConfigErrors, selectTextErrors } from '../../client/edit/config.ts';
import { configPath, type Host, readHostFile } from '../../client/host-file.ts';
import { adviseOnRestore, findHalfRestore } from '../../client/maintenance/half-restore.ts';
import { type Assessment, assessNode, type Subject } from './assess.ts';
import { hasOpenDrain } from './drain.ts';
import { catalog } from './logs.ts';
import { type DiskSurvey, listStartLosses } from './order.ts';
import { type Participation, permitStop } from './permission.ts';
import { needsSurvey, type RestartRequest, type RestartState } from './rules.ts';
import { surveyDisks } from './survey.ts';

/** The tasks also need to know where the nodes were, and which boot of the host they have seen. */
export type Observation = RestartState & {
  readonly look: ViewRound;
  readonly service: Service | null;
};

/** A node that has just been started needs an election to pass its writes on. */
const electionMs = 15_000;
/** The node is in trouble already, so its restart does not wait long for a large disk. */
const ownDiskMs = 30_000;

/** The files are read again only if the cluster has changed since `earlier`. `notes` gets what could not be checked. */
export async function observeRestart(
  subject: Subject,
  request: RestartRequest,
  notes: string[],
  earlier?: Observation,
): Promise<Observation> {
  const { node, connection } = subject;
  const [service, assessment, isDrainOwn] = await Promise.all([
    connection.statefulSet ? null : readService(subject),
    assessNode(subject),
    hasOpenDrain(subject).catch((error: unknown) => {
      notes.push(describeReason(error));
      return false;
    }),
  ]);
  const now = {
    ...assessment,
    service,
    enabled: service?.enabled ?? null,
    hasOwnDrain: isDrainOwn,
    restartedAt: service && (await findAutomaticRestart(subject, assessment)),
  };
  if (earlier && isUnchanged(earlier, assessment)) return { ...earlier, ...now };
  const { participation, look } = assessment;
  const answers = look.views.some((view) => view.node === node);
  const [halfRestore, configErrors, files] = await Promise.all([
    service?.isDown && request.during === undefined
      ? findHalfRestore(connection, [node])
      : undefined,
    service && request.wait && answers ? readConfigErrors(subject, notes) : [],
    readDisks(subject, assessment),
  ]);
  return {
    ...now,
    ...files,
    disk: isDown(participation) ? null : files.disk,
    halfRestore: halfRestore === undefined ? null : { what: halfRestore, hint: adviseOnRestore },
    configErrors,
  };
}

/** What may have changed between the plan and the restart itself. */
export async function observeAgain(
  subject: Subject,
): Promise<Assessment & { readonly survey: DiskSurvey | null }> {
  const assessment = await assessNode(subject);
  const survey = needsSurvey(assessment.participation)
    ? await surveyCalmly(subject, assessment)
    : null;
  return { ...assessment, survey };
}

function isDown(participation: Participation): boolean {
  return participation.kind === 'absent' && participation.presence === 'down';
}

/** Without a majority, a node that does not answer yet may have been started meanwhile, so nothing is taken over. */
function isUnchanged(earlier: Observation, { participation, look }: Assessment): boolean {
  const listAnswering = ({ views }: ViewRound) => views.map(({ node }) => node).sort();
  return (
    (earlier.survey === null || earlier.survey.led.includes(catalog)) &&
    earlier.participation.kind === participation.kind &&
    listAnswering(earlier.look).join() === listAnswering(look).join()
  );
}

async function readDisks(
  subject: Subject,
  assessment: Assessment,
): Promise<Pick<RestartState, 'disk' | 'survey'>> {
  const { node, connection } = subject;
  if (!needsSurvey(assessment.participation))
    return { disk: await readDisk(connection, node, ownDiskMs), survey: null };
  const survey = await surveyCalmly(subject, assessment);
  return { disk: survey.nodes.find((one) => one.node === node)?.disk ?? null, survey };
}

/** Waits for a running node that has yet to pass its writes on to the other running nodes. */
async function surveyCalmly(subject: Subject, { look }: Assessment): Promise<DiskSurvey> {
  let survey = await surveyDisks(subject, look);
  const isCalm = (): boolean => {
    const { nodes } = survey;
    const own = nodes.find(({ node }) => node === subject.node);
    // Without a majority, no election is coming that would be worth the wait for entries that may not be committed.
    const upTo = survey.led.includes(catalog) ? 'last' : 'commit';
    const losses = own ? listStartLosses(own, survey, upTo) : [];
    return !nodes.some(
      ({ node, state }) => state === 'running' && losses.some(({ holder }) => holder === node),
    );
  };
  const isCalmNow = async (): Promise<boolean> => {
    survey = await surveyDisks(subject, (await assessNode(subject)).look);
    return isCalm();
  };
  if (!isCalm()) await waitUntil(isCalmNow, { timeoutMs: electionMs, intervalMs: 1_000 });
  return survey;
}

async function findAutomaticRestart(
  subject: Subject,
  { participation, look }: Assessment,
): Promise<string | null> {
  const { node } = subject;
  if (!(permitStop(node, participation) instanceof Refusal)) return null;
  const own = look.views.find((view) => view.node === node);
  const startedAt = own && findAlive(own, node)?.started_at;
  return startedAt && (await hasRestartedByItself(subject, startedAt)) ? startedAt : null;
}

/** Only errors of the text count, because the unit's variables may name other files. */
export async function readConfigErrors(subject: Host, notes: string[]): Promise<readonly string[]> {
  const { bytes } = await readHostFile(subject, configPath);
  // A disk that is full or read-only prevents the check, and must not prevent the restart.
  const errors = await listConfigErrors(subject, String(bytes ?? '')).catch((error: unknown) => {
    notes.push(describeReason(error));
    return [];
  });
  return selectTextErrors(errors);
}
