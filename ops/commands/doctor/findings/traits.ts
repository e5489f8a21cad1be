// What the findings about any service need to know about Engram's: its unit, its runtime and its options. Options that
// confine or authenticate it are named, but never get a suggestion.
import { startErrors } from '../../../../cluster/contract/functions.ts';
import {
  type Blame,
  blameDirective,
  decidesData,
  type Exit,
  findDirective,
  guardsAccess,
  type Service,
  type Traits,
} from '../../../../host/index.ts';

export const unit = 'engram';
export const heapOption = 'max-old-space-size';

export const traits: Traits = {
  unit,
  neverNotifies: true,
  fatalLimits: { openFiles: 32, addressSpace: 2 ** 30, tasks: 12 },
  readOnlyError: startErrors.readOnly.pattern,
  peerTerm: 'seed',
  blameProgram: (service, exit) =>
    exit.outOfMemory ? blameHeap(service, exit) : blameOption(service, exit),
};

/** A name that the node does not know may be misspelled, so in it a part of a word counts. */
const guardedPart = /key|secr|secur|allow|bind|limit|conf|data|dir/i;

/** Returns whether an option or a key may decide who has access, or which data the node has. */
export function isGuarded(name: string): boolean {
  return guardsAccess(name) || decidesData(name) || guardedPart.test(name);
}

/** A heap below the first size is a mistake, and the second is suggested instead. */
const leastHeapMiB = 256;
const enoughHeapMiB = '512';

/**
 * Blames the option that limits the heap. Only a tiny one gets a suggestion, because a node that has outgrown a sensible
 * heap needs a decision about the host's memory.
 */
function blameHeap(service: Service, { error }: Exit): Blame {
  const directive = findDirective(service, heapOption);
  if (directive === undefined || !/heap|javascript/i.test(error ?? '')) return {};
  const raised = directive.line?.replace(/(?<=--max.old.space.size=)\d+/, (mebibytes) =>
    Number(mebibytes) < leastHeapMiB ? enoughHeapMiB : mebibytes,
  );
  return blameDirective(unit, 'limit', directive, raised);
}

// error: unknown option '--workers'
const refusedOption = /(?:unknown|unexpected) option .(--[\w-]+)/i;

/** Blames the command line for exit code 2, with which a node refuses its options. */
function blameOption(service: Service, { status, error }: Exit): Blame {
  const directive = findDirective(service, 'ExecStart');
  if (directive === undefined || !status.startsWith('status=2/')) return {};
  const [, option] = refusedOption.exec(error ?? '') ?? [];
  return blameDirective(unit, 'directive', directive, removeOption(directive.line, option));
}

/** Returns the command line without the option and its value, or undefined if that is not safe to suggest. */
function removeOption(line: string | null, option: string | undefined): string | undefined {
  if (line === null || option === undefined || isGuarded(option)) return undefined;
  // This matches ` --workers=4`, ` --workers 4`, or ` --verbose` before `start`.
  const withValue = new RegExp(` ${option}(=\\S*| (?!start\\b)[\\w/]\\S*)?(?= |$)`);
  const rest = line.replace(withValue, '');
  // Without its configuration, a node would serve without keys.
  return rest.includes(' --config') ? rest : undefined;
}
