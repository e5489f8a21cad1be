// What an audit watches, and how pages and tests name it.
import type { Inferred } from './schemas/inferred.ts';
import type { auditedChangeSchema } from './schemas/judgments.ts';

/** The `audit:` key of a fixture. */
export interface AuditFacts {
  /** Variable, captured in Setup, with the command that prints a record. If it is absent or empty, no host is recorded. */
  readonly record?: string;
  /** The system's own state, which any step may change. */
  readonly own: readonly string[];
  /** What changes by itself, and is not compared. */
  readonly volatile: readonly string[];
  /** Variable, captured in Setup, with the command that prints when the system has served. Absent: no outage is seen. */
  readonly served?: string;
  /** Secrets that are on the hosts, and that no output may contain. Absent: none. */
  readonly planted?: readonly string[];
}

/** What a step has done to one file, unit or setting. */
export type AuditedChange = Inferred<typeof auditedChangeSchema>;

/** What `--prove` can add to a scenario. */
export const proofs = ['undo', 'reboot', 'again', 'zsh'] as const;

export type Proof = (typeof proofs)[number];

const settings = ['firewall', 'routes', 'neighbours', 'interfaces', 'shaping', 'accounts', 'power'];
const accountFiles = /^\/etc\/(?:passwd|group|g?shadow|sub[ug]id)$/;
/** Folders in which every program has files. */
const sharedFolder =
  /^(?:\/[^/]+|\/var\/(?:lib|log|spool|cache|backups|tmp)|\/usr\/(?:local\/)?[^/]+|\/etc\/(?:default|ssh|ssl|[^/]+\.d)|\/(?:etc|run)\/systemd(?:\/system)?)?\/$/;

export const expectedObject =
  'a path, a folder of one program with a final `/`, `unit:NAME.service`, `mount:PATH` or a setting such as `routes`, without wide patterns';

/** A `*` needs three other characters in its part of a path. */
export function isNarrow(pattern: string): boolean {
  if (settings.includes(pattern)) return true;
  const isWide = (part: string): boolean =>
    part.includes('*') && part.replaceAll(/\*(?:\.\w+$)?/g, '').length < 3;
  return (
    /^(?:[/$]|\w+:.)/.test(pattern) &&
    !sharedFolder.test(pattern.replaceAll('*', '')) &&
    !pattern.split(/[/:]/).some(isWide)
  );
}

/** `*` stands for any characters but `/`. A pattern that ends with `/` also matches all below that folder. */
export function createMatcher(patterns: readonly string[]): (object: string) => boolean {
  const forms = patterns.map((pattern) => {
    if (pattern === 'accounts') return accountFiles;
    if (pattern === 'power') return /^power:/;
    const text = pattern.split('*').map(RegExp.escape).join('[^/]*');
    return new RegExp(`^${text}${pattern.endsWith('/') ? '' : '/?$'}`);
  });
  return (object) => forms.some((form) => form.test(object));
}
