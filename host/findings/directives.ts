// Which one directive explains a failure of the service. Those that confine or authenticate it are named, but never
// get a suggestion.

import { listSuspects } from '../model/directives.ts';
import type { Directive } from '../model/unit.ts';
import type { Exit, Service } from './facts.ts';
import type { Blame, Traits } from './view.ts';

/** Returns the last directive of that name, which is the one in effect. */
export function findDirective({ directives = [] }: Service, name: string): Directive | undefined {
  return directives.findLast((one) => one.name === name);
}

/** Names a directive, with its correction. A file that other services share, or that a package owns, gets none. */
export function blameDirective(
  unit: string,
  kind: 'limit' | 'directive',
  { file, name, line }: Directive,
  replacement: string | undefined,
): Blame {
  const object = { kind, name: `${name} in ${file}` };
  const isOwnFile = /^\/(etc|run)\//.test(file) && file.includes(unit);
  if (!isOwnFile || !line || !replacement || line === replacement) return { object };
  return { object, suggestion: `in ${file} replace [${line}] with [${replacement}]` };
}

/** Names what explains an exit. systemd's own status comes first, and then what is known about the program. */
export function blameExit(traits: Traits, service: Service, exit: Exit): Blame {
  const blame = exit.outOfMemory ? undefined : blameSystemd(traits, service, exit);
  return blame ?? traits.blameProgram?.(service, exit) ?? {};
}

/** Finds the directive that systemd's result points to, such as `User=` for status 217. */
function blameSystemd(traits: Traits, service: Service, exit: Exit): Blame | undefined {
  const suspects = listSuspects(`${exit.result} ${exit.status}`).filter(
    ({ awaitsNotification }) => traits.neverNotifies || !awaitsNotification,
  );
  for (const { name, wrong, right } of suspects) {
    const directive = findDirective(service, name);
    if (directive === undefined) continue;
    // Some directives only cause this exit with certain values.
    if (wrong && !wrong.test(directive.line ?? '')) continue;
    // What the package ships, such as a test of the configuration before each start, only reports the fault.
    if (/^\/(?:usr|lib)\//.test(directive.file)) continue;
    return blameDirective(traits.unit, 'directive', directive, right && `${name}=${right}`);
  }
  const isKilled = exit.result === 'signal' && exit.status === 'status=9/KILL';
  return isKilled ? { object: { kind: 'signal', name: 'KILL' } } : undefined;
}
