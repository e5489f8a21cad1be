// Which one directive explains a failure of the service. Those that confine or authenticate it are named, but never
// get a suggestion.
import type { Directive, Exit, Service } from '../facts.ts';
import type { Finding } from './finding.ts';

export type Blame = Pick<Finding, 'object' | 'suggestion'>;

/** Words by which an option or a key may be about access. */
export const guardsAccess = /auth|tls|ssl|key|cert|secr|secur|token|audit|allow|bind|limit|conf/i;

/** The last one is in effect. */
export function findDirective({ directives = [] }: Service, name: string): Directive | undefined {
  return directives.findLast((one) => one.name === name);
}

/** A file that other services share, or that a package owns, gets no suggestion. */
export function blameDirective(
  kind: 'limit' | 'directive',
  { file, name, line }: Directive,
  replacement: string | undefined,
): Blame {
  const isEditable =
    line && replacement && line !== replacement && /^\/(etc|run)\/.*engram/.test(file);
  return {
    object: { kind, name: `${name} in ${file}` },
    ...(isEditable && { suggestion: `in ${file} replace [${line}] with [${replacement}]` }),
  };
}

type Suspect = readonly [sign: RegExp, name: string, wrong?: RegExp, right?: string];

/** By the result and the exit status that systemd reports; see systemd.exec(5). */
const suspects: readonly Suspect[] = [
  [/^watchdog/, 'WatchdogSec', /[1-9]/, '0'],
  [/^(timeout|protocol)/, 'Type', /notify|forking|dbus|oneshot/, 'exec'],
  [/^timeout/, 'RuntimeMaxSec', /\d/, 'infinity'],
  [/200\/CHDIR/, 'WorkingDirectory', /./, '/'],
  [/209\/STDOUT/, 'StandardOutput', /./, 'null'],
  [/222\/STDERR/, 'StandardError', /./, 'journal'],
  [/216\/GROUP/, 'SupplementaryGroups'],
  [/216\/GROUP/, 'Group'],
  [/217\/USER/, 'User'],
  [/31\/SYS/, 'SystemCallFilter'],
  [/5\/TRAP/, 'MemoryDenyWriteExecute'],
  [/^resources/, 'EnvironmentFile'],
  // The main process has no status, so it was never started.
  [/^exit-code exit-code$/, 'ExecStartPre'],
];

export function blameExit(service: Service, exit: Exit): Blame {
  if (exit.outOfMemory) return blameHeap(service, exit);
  for (const [sign, name, wrong, right] of suspects) {
    const directive = findDirective(service, name);
    if (
      directive &&
      sign.test(`${exit.result} ${exit.status}`) &&
      wrong?.test(directive.line ?? '') !== false
    )
      return blameDirective('directive', directive, right && `${name}=${right}`);
  }
  if (exit.result === 'signal' && exit.status === 'status=9/KILL')
    return { object: { kind: 'signal', name: 'KILL' } };
  return blameOption(service, exit);
}

/** A node that has outgrown a sensible heap needs a decision about the host's memory. */
function blameHeap(service: Service, { error }: Exit): Blame {
  const directive = findDirective(service, 'max-old-space-size');
  if (directive === undefined || !/heap|javascript/i.test(error ?? '')) return {};
  const raised = directive.line?.replace(/(?<=--max.old.space.size=)\d+/, (mebibytes) =>
    Number(mebibytes) < 256 ? '512' : mebibytes,
  );
  return blameDirective('limit', directive, raised);
}

function blameOption(service: Service, { status, error }: Exit): Blame {
  const directive = findDirective(service, 'ExecStart');
  if (directive === undefined || !status.startsWith('status=2/')) return {};
  const option = /(?:unknown|unexpected) option .(--[\w-]+)/i.exec(error ?? '')?.[1];
  const rest =
    option && !guardsAccess.test(option) && !/data|dir/.test(option)
      ? directive.line?.replace(new RegExp(` ${option}(=\\S*| (?!start\\b)[\\w/]\\S*)?(?= |$)`), '')
      : undefined;
  // Without its configuration, a node would serve without keys.
  return blameDirective('directive', directive, rest?.includes(' --config') ? rest : undefined);
}
