// The last complaint in a service's log, whoever made it, and the finding to which it belongs.
import { keepReason } from '../model/mask.ts';
import { dropStackTraces } from '../model/stack-traces.ts';
import type { HostMeaning } from './codes.ts';
import { type Finding, isCritical, readDetails, setErrorLine } from './finding.ts';
import { findCurrentFailure, type UnitView } from './view.ts';

type Meanings<Code extends string> = Readonly<Record<Code, HostMeaning>>;

// For example `Started db.service.`, or the tail of an error: `hint: …`, `    at main`, `}`.
const filler = /^(Start(ing|ed) |Stopp(ing|ed) |Failed to start |hint: |Node\.js v|\s|\W*$)/;
// For example `Main process exited, code=exited, status=1/FAILURE`, after the name of the unit.
const lifecycle =
  /^(Main process|Control process|Failed with|Failed to kill|Scheduled|Consumed|Deactivated|Start request|Killing)/;
const recentMs = 15 * 60_000;
const longestQuote = 400;

/** Returns whether a line is what systemd says about every start and end, or the tail of an error. */
function isRoutine(text: string, unit: string): boolean {
  const prefix = `${unit}.service: `;
  return (
    filler.test(text) || (text.startsWith(prefix) && lifecycle.test(text.slice(prefix.length)))
  );
}

export function quoteLastError(host: UnitView, now: number): string | undefined {
  const known = findCurrentFailure(host)?.error;
  if (known) return `Last error: ${known}`;
  const complaints = dropStackTraces(host.log).flatMap(({ time, text }) => {
    const isComplaint = text.startsWith('{')
      ? text.includes('"level":"error"')
      : !isRoutine(text, host.traits.unit);
    const isCurrent = !host.isServing || now - Date.parse(time) < recentMs;
    if (!isComplaint || !isCurrent) return [];
    return `Last error, at ${time}: ${keepReason(text, longestQuote) ?? text.slice(0, longestQuote)}`;
  });
  return complaints.at(-1);
}

/** Adds the last error to each critical finding that does not say why. */
export function addLastErrors<Code extends string>(
  findings: readonly Finding<Code>[],
  hosts: readonly UnitView[],
  meanings: Meanings<Code>,
  now: number,
): readonly Finding<Code>[] {
  return findings.map((one) => {
    const host = hosts.find(({ id }) => id === one.node);
    const isOpen = isCritical(one) && meanings[one.code].isVague && !readDetails(one).error;
    const error = host && isOpen ? quoteLastError(host, now) : undefined;
    return error ? setErrorLine(one, error) : one;
  });
}

/** A crash whose cause is known is no finding of its own; its error becomes evidence for the cause. */
export function foldCrashes<Code extends string>(
  findings: readonly Finding<Code>[],
  hosts: readonly UnitView[],
  meanings: Meanings<Code>,
): readonly Finding<Code>[] {
  const isCause = (one: Finding<Code>) => isCritical(one) && meanings[one.code].explainsCrash;
  const isCrash = ({ code }: Finding<Code>) => code === 'service-crashing';
  return findings.flatMap((one) => {
    const ofHost = findings.filter(({ node }) => node === one.node);
    const cause = ofHost.find(isCause);
    if (cause === undefined || !ofHost.some(isCrash)) return [one];
    if (isCrash(one)) return [];
    const host = hosts.find(({ id }) => id === one.node);
    const error = host && findCurrentFailure(host)?.error;
    if (one !== cause || !error || readDetails(one).error === error) return [one];
    return [setErrorLine(one, `Last error: ${error}`)];
  });
}
