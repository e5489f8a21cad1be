// The schema of the front matter, for the runner and for sites that publish the same pages. Messages complete the
// sentence *Unexpected X, …*.
import * as z from 'zod';
import { expectedObject, isNarrow } from '../../model/audit.ts';
import { shortestSecret } from '../../model/parameter-value.ts';
import type { FixtureFacts, RunbookFacts } from '../../model/runbook.ts';
import { alertNameForm } from './alert-slug.ts';
import { abbreviateUnits, parseDuration, parseWait } from './duration.ts';
import { parametersSchema } from './parameter-schema.ts';

const sentence = (expected: string) =>
  z.string({ error: expected }).refine((text) => text.trim() !== '', { error: expected });

const form = (pattern: RegExp, expected: string) =>
  z.string({ error: expected }).regex(pattern, { error: expected });

const list = <T extends z.ZodType>(item: T, expected: string) => z.array(item, { error: expected });

const slug = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;

/** Default time limit for all steps of one run, in milliseconds. */
const defaultTimeoutMs = 600_000;

const expectedDay = 'expected a date such as `2026-11-03`';

/** Astro's reader of YAML makes a `Date` of it, and the runner's leaves it text. */
const day = z.preprocess(
  (value) => (value instanceof Date ? value.toISOString().slice(0, 10) : value),
  z.iso.date({ error: expectedDay }),
);

/** Unknown keys are errors. */
const runbookKeysSchema = z
  .strictObject({
    /** The possible damage of a mistake. */
    risk: z
      .enum(['low', 'medium', 'high'], { error: 'expected `low`, `medium` or `high`' })
      .exactOptional(),
    /** Time that a person should plan, as written: `10m`, `1h30m`, `15 min`. */
    duration: z
      .string({ error: 'expected a time such as `10m` or `1h30m`' })
      .refine((text) => (parseDuration(abbreviateUnits(text)) ?? 0) > 0, {
        error: 'expected a time such as `10m` or `1h30m`',
      })
      .overwrite(abbreviateUnits)
      .exactOptional(),
    /** Conditions that must be met before step 1, one sentence each; may be empty. */
    prerequisites: list(
      sentence('expected a sentence'),
      'expected a list of sentences, empty (`[]`) if there is none',
    ).exactOptional(),
    /** How to undo the changes, in one sentence. */
    rollback: sentence('expected one sentence').exactOptional(),
    /** The team or the person who keeps the page right. */
    owner: sentence('expected the name of a team or a person').exactOptional(),
    /** The day on which somebody has last read the page, and found it right. */
    reviewed: day.exactOptional(),
    /** Names of the alerts that link to this page. Default: none. */
    alerts: list(
      form(alertNameForm, 'expected the name of an alert, such as `DiskFull`'),
      'expected a list of alert names',
    ).default([]),
    /** Additional slugs for this page. Default: none. */
    aliases: list(
      form(slug, 'expected lower-case letters, digits and hyphens'),
      'expected a list of slugs',
    ).default([]),
    /** Name of a document in the nearest `_fixtures` folder. Default: none, the local shell. */
    fixture: form(slug, 'expected the name of a fixture, such as `three-node`').optional(),
    /** In a project with scenarios: a test may change the host that runs it. Default false. */
    local: z.boolean({ error: 'expected `true` or `false`' }).exactOptional(),
    /** `marked`: only blocks with the word `run` are steps. Default `all`: every shell block is. */
    run: z.enum(['all', 'marked'], { error: 'expected `all` or `marked`' }).optional(),
    /** How often a remedy that changes something runs for one finding. Default 2. */
    tries: z.literal([1, 2], { error: 'expected `1` or `2`' }).exactOptional(),
    /** The starts of the lines with which the page's tools decline to act. Such a line ends a run as a hand-over. */
    refusals: list(
      sentence('expected the start of a line, such as `refused:`'),
      "expected a list, such as `['refused:']`",
    ).exactOptional(),
    /** Selects the page for `--tag`. Default: none. */
    tags: list(
      form(slug, 'expected lower-case letters, digits and hyphens'),
      'expected a list of tags, such as `[weekly]`',
    ).default([]),
    /** Input values of the page. Default: none. */
    parameters: parametersSchema.default([]),
    /** Time limit for all steps of a run. Default `10m`. */
    timeout: z
      .string({ error: 'expected a time such as `10m`, at most `24h`' })
      .refine((text) => parseWait(text) !== undefined, {
        error: 'expected a time such as `10m`, at most `24h`',
      })
      .optional(),
  })
  .transform(
    ({ fixture, timeout, run, ...frontMatter }): RunbookFacts => ({
      ...frontMatter,
      ...(run === 'marked' && { run }),
      ...(fixture !== undefined && { fixture }),
      timeoutMs: (timeout === undefined ? undefined : parseWait(timeout)) ?? defaultTimeoutMs,
    }),
  );

/** The `runbook:` key. Every key is optional, so `true` is enough. */
export const runbookFactsSchema = z.preprocess(
  (value) => (value === true ? {} : value),
  runbookKeysSchema,
);

const variable = (example: string) =>
  form(/^[A-Z][A-Z0-9_]*$/, `expected the name of a variable, such as \`${example}\``);

export const objectsSchema = list(
  z
    .string({ error: `expected ${expectedObject}` })
    .refine(isNarrow, { error: `expected ${expectedObject}` }),
  'expected a list, such as `[/var/lib/db/, unit:db.service]`',
);

const expectedSecret = `expected a secret of at least ${shortestSecret} characters`;

export const plantedSchema = list(
  z.string({ error: expectedSecret }).min(shortestSecret, { error: expectedSecret }),
  'expected a list of secrets, such as `[Autumn-Leaves7]`',
);

function isRegularExpression(text: string): boolean {
  try {
    new RegExp(text);
    return true;
  } catch {
    return false;
  }
}

const linePattern = (example: string) => {
  const expected = `expected a regular expression for a line, such as \`${example}\``;
  return sentence(expected).refine(isRegularExpression, { error: expected });
};

/** The `fixture:` key. Unknown keys are errors. */
export const fixtureFactsSchema = z
  .strictObject({
    /** Variable, captured in Setup, with the command prefix that enters the target. Default: the local shell. */
    shell: variable('TARGET_SHELL').exactOptional(),
    /** The same for the shell of a scenario, or `local` for the caller's host. Default: `shell`. */
    scenarioShell: form(
      /^(?:[A-Z][A-Z0-9_]*|local)$/,
      'expected the name of a variable, such as `TEST_SHELL`, or `local`',
    ).exactOptional(),
    /** Compares all hosts before and after each change of a page. Default: no. */
    audit: z
      .strictObject(
        {
          record: variable('RECORD').exactOptional(),
          own: objectsSchema.default([]),
          volatile: objectsSchema.default([]),
          served: variable('SERVED').exactOptional(),
          planted: plantedSchema.exactOptional(),
        },
        { error: 'expected some of `record`, `own`, `volatile`, `served` and `planted`' },
      )
      .exactOptional(),
    /** How to recognize an all-clear and a link to a fix in the output of a first command. Default: neither is counted. */
    firstScreen: z
      .strictObject(
        {
          allClear: linePattern('^No problem found').exactOptional(),
          fix: linePattern('Fix: https://').exactOptional(),
        },
        { error: 'expected `allClear`, `fix` or both' },
      )
      .exactOptional(),
    /** A command that prints the system's state without a diagnosis, for a control run. Default: none. */
    dump: sentence('expected a shell command').exactOptional(),
    /** The captures that a page gets in a scenario. Default: none. */
    exports: list(variable('DATABASE_URL'), 'expected a list of variables').exactOptional(),
    /** Environment variables without which its runs are left out, each with what to do about it. Default: none. */
    requires: z
      .record(variable('KUBE_CONTEXT'), sentence('expected a sentence'), {
        error: 'expected names of variables, each with a sentence',
      })
      .exactOptional(),
    /** Folders with stubs, which its runs get in front of `PATH`. Below the fixture's own folder, they count as inputs. */
    path: list(
      form(
        /^(?![/~])(?!(?:.*\/)?\.\.(?:\/|$))[^:]+$/,
        "expected a folder below the fixture's own, such as `stubs`",
      ),
      'expected a list of folders',
    ).exactOptional(),
    /** Commands and names that only a test has. Default: none. */
    private: list(
      sentence('expected a command or a name'),
      'expected a list of commands and names',
    ).exactOptional(),
  })
  .transform((frontMatter): FixtureFacts => frontMatter);

export const runbookKeys: readonly string[] = [
  'risk',
  'duration',
  'prerequisites',
  'rollback',
  'owner',
  'reviewed',
  'alerts',
  'aliases',
  'fixture',
  'local',
  'run',
  'tries',
  'refusals',
  'tags',
  'parameters',
  'timeout',
];
export const fixtureKeys: readonly string[] = [
  'shell',
  'scenarioShell',
  'exports',
  'private',
  'requires',
  'path',
  'audit',
  'firstScreen',
  'dump',
];
