// `revert`: one change, on one host at a time.
import { canRevert } from '../compare/rank.ts';
import { type Finding, listKeys } from '../compare/trace.ts';
import { quoteWords } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import { quoteBytes } from '../model/mask.ts';
import { readProperty } from '../model/snapshot.ts';
import { callHost } from '../shell/call.ts';
import { examineHosts, type Inquiry } from './list.ts';
import { formatObject, type Report, showChange } from './report.ts';

export const formatRestart = (isNeeded: boolean): string =>
  isNeeded ? 'restart needed' : 'no restart needed';

export function requireId(id: string): void {
  if (!/^[a-z\d]+-[\da-f]{6}$/.test(id))
    throw new ChangesError(
      'usage',
      `Unexpected ID \`${id}\`, expected one such as hosts-3fa91c`,
      '`list` prints the IDs',
    );
}

function explainRefusal(finding: Finding): ChangesError {
  const { object, objection, owner, who, command } = showChange({
    findings: [finding],
    evidence: [],
  });
  const message = `${object} on ${finding.host} stays: ${objection}`;
  return finding.isPutBack
    ? new ChangesError(
        'put back',
        message,
        `correct it in ${owner ?? 'the tool that manages the host'}; to try again, run \`undo\` first`,
      )
    : new ChangesError(
        'refused',
        message,
        `ask ${owner ?? who ?? 'its owner'}${command ? `, who can run: ${command}` : ''}`,
      );
}

/** What the revert does: the change's diff, the other way round. Lost shaping is not set up again, so commands are shown too. */
function previewRevert({ diff, remedy, object }: Finding): readonly string[] {
  const pick = (sign: string, other: string) =>
    diff.filter((line) => line.startsWith(sign)).map((line) => other + line.slice(1));
  const commands = ('steps' in remedy ? remedy.steps : []).flatMap(({ run }) =>
    /^(?:write_file|set_|true)/.test(run) ? [] : `$ ${run}`,
  );
  const lines = [...pick('+', '-'), ...pick('-', '+')].filter(
    (line) => object !== 'shaping' || line.includes('(in /'),
  );
  return [...lines, ...commands].map(quoteBytes);
}

function listCautions({ diff, owner }: Finding): readonly string[] {
  return [
    ...(diff.some((line) => /^- .*(?:0\.0\.0\.0|\[::\])/.test(line))
      ? ['the service will listen on all addresses again']
      : []),
    ...(owner ? [`tell ${quoteBytes(owner)}, whom the file names`] : []),
  ];
}

export async function revertChange(
  inquiry: Inquiry,
  id: string,
  isDryRun: boolean,
): Promise<Report> {
  requireId(id);
  if (!isDryRun && inquiry.node === undefined)
    throw new ChangesError(
      'usage',
      'Expected --node or --dry-run',
      'take a change back on one host, and measure before the next',
    );
  const { entries, failures, surveys } = await examineHosts(inquiry);
  const notes = failures.map(({ message }) => `not checked: ${message}`);
  const findings = entries.find((entry) => entry.findings[0].id === id)?.findings;
  if (findings === undefined)
    return {
      lines: [
        ...notes,
        `unchanged: ${id} is not among the changes of ${inquiry.node ?? 'the hosts'}`,
      ],
      json: { id, changed: false, dry_run: isDryRun, hosts: [] },
    };
  const [first] = findings;
  const { remedy } = first;
  if (!('steps' in remedy) || first.isPutBack) throw explainRefusal(first);
  const object = formatObject(first.object);
  const needsRestart =
    remedy.needsRestart ||
    surveys.some(
      ({ host, now }) => host === first.host && readProperty(now, 'ActiveState') !== 'active',
    );
  const restart = formatRestart(needsRestart);
  const result = isDryRun
    ? `would revert ${object} (restart: ${needsRestart ? 'yes' : 'no'})`
    : `reverted ${object}`;
  if (!isDryRun) {
    const about = [object, restart, ...listKeys(first)].join('\t');
    await callHost(
      inquiry,
      first.host,
      quoteWords(
        'revert_change',
        id,
        about,
        ...remedy.steps.flatMap(({ run, undo }) => [run, undo]),
      ),
    );
  }
  const hosts = findings
    .filter(canRevert)
    .map((one) => ({ host: one.host, diff: previewRevert(one) }));
  return {
    json: {
      id,
      object,
      changed: !isDryRun,
      dry_run: isDryRun,
      hosts,
      restart_needed: needsRestart,
    },
    lines: [
      ...notes,
      ...hosts.flatMap(({ host, diff }) => [`${host}:`, ...diff.map((line) => `    ${line}`)]),
      ...listCautions(first),
      `${result} on ${hosts.map(({ host }) => host).join(' ')}`,
      restart,
    ],
  };
}
