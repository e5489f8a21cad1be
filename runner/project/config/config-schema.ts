// The schema of `export const config` in a config file. Loaded only if there is one. Its descriptions become the
// comments of the types in the npm package, which an editor shows.

import * as z from 'zod';
import { containsSecret } from '../../mask/secrets.ts';
import { builtInClients } from '../../model/clients.ts';
import { oneOf } from '../../model/one-of.ts';
import { requirableKeys } from '../../model/review.ts';
import { policySchema } from '../../model/schemas/policy.ts';
import { pluginRoutes } from '../../model/site.ts';
import { checkCodes } from '../../page/check/codes.ts';
import { parseDuration } from '../../page/parse/duration.ts';
import { isFreeName } from '../../page/parse/step-block.ts';
import { formats } from '../../system/chat/chats.ts';

const variableName = z
  .string()
  .regex(/^[A-Za-z_]\w*$/, 'expected a variable name of letters, digits and `_`');

/** Name → value. */
const variables = z.record(variableName, z.string());

export const templateSectionSchema = z.strictObject({
  title: z.string().min(1),
  contains: z
    .enum(['table', 'steps'])
    .describe(
      '`table`: the section must contain a table. `steps`: any section with steps. Default: only the title is checked.',
    )
    .exactOptional(),
  unless: z
    .literal('decision')
    .describe(
      '`decision`: a page with a decision or `refusals` does not need the section. Default: every page does.',
    )
    .exactOptional(),
});

const templateSection = z.union(
  [z.string().min(1), templateSectionSchema],
  'expected a title, or an object with a `title`',
);

const policy = z.union(
  [z.enum(['open', 'production']), policySchema],
  'expected `open`, `production`, or an object with `unclassed`, `mutating` and `destructive`',
);

const clients = z.record(
  z.string().refine((name) => Object.hasOwn(builtInClients, name) || isFreeName(name), {
    error: 'expected `sql`, `python`, `node`, or a name of your own in lower case',
  }),
  z
    .string()
    .trim()
    .regex(/^.+$/, 'expected a command on one line')
    .refine((command) => !containsSecret('', command), {
      error: 'expected no secret, because readers copy the command: take it from a variable',
    }),
);

export const targetSchema = z.strictObject({
  shell: z
    .string()
    .min(1)
    .describe(
      'Command prefix that enters the target, such as `ssh ops@host`, split like in a shell. Default: the local shell.',
    )
    .exactOptional(),
  clients: clients
    .describe('Other commands for some of the `clients`. Default: none.')
    .exactOptional(),
  lock: z
    .string()
    .min(1)
    .describe(
      'Command prefix that enters a host which all operators share, on which a live run locks its page. Default: `shell`.',
    )
    .exactOptional(),
  env: variables
    .describe('Environment variables of its shell, in addition to those of `env`. Default: none.')
    .exactOptional(),
  parameters: variables
    .describe(
      "Values for the parameters of any page, such as its own address. `--param` and an alert's labels rank above them, and a page's defaults below. Default: none.",
    )
    .exactOptional(),
  checkParameters: variables
    .describe(
      'Values that only `run --read-only` gets, such as any one node. No other run sees them, so they never aim a change. Default: none.',
    )
    .exactOptional(),
  secrets: z
    .array(variableName)
    .describe(
      'Environment variables whose values are masked in all output, in addition to `secrets`. Default: none.',
    )
    .exactOptional(),
  policy: policy
    .describe(
      'Which steps may run. `open`: all. `production`: refuse destructive steps, and confirm the others that are not read-only. Default: confirm all that are not read-only.',
    )
    .exactOptional(),
  labels: z
    .record(z.string().min(1), z.string())
    .describe(
      "The labels of the alerts that are about it, such as `{ cluster: 'production' }`. No command takes an alert with another value, and a diagnosis none without the label. Default: all alerts are about it.",
    )
    .exactOptional(),
});

const time = z
  .string()
  .refine((text) => (parseDuration(text) ?? 0) > 0, { error: 'expected a time such as `60s`' });
const alertPattern = z
  .string()
  .regex(/^[\w*]+$/, 'expected the name of an alert, with `*` for any text');

export const drillSchema = z.strictObject({
  within: time
    .describe('How long to wait for an alert, and for its end. Default: `15m`.')
    .exactOptional(),
  pager: z
    .strictObject({ receiver: z.string().min(1), within: time })
    .describe(
      'The receiver that wakes people. It must get at most one incident for a fault, and in time. Default: none.',
    )
    .exactOptional(),
  checks: z
    .array(z.string().min(1))
    .describe('Modules that export a function `check`, relative to the config file. Default: none.')
    .exactOptional(),
  endsWithin: z
    .record(alertPattern, time)
    .describe(
      'By alert, when it ends after the fix, if that is too late to wait for. Default: none.',
    )
    .exactOptional(),
  heartbeats: z
    .array(alertPattern)
    .describe(
      'Alerts that always fire. Their fixture must wait until they stay away. Default: none.',
    )
    .exactOptional(),
  alone: z
    .array(alertPattern)
    .describe(
      'Alerts that the load of other drills would raise. They run before the others. Default: none.',
    )
    .exactOptional(),
  diagnosed: z
    .array(alertPattern)
    .describe(
      'Alerts whose diagnosis `runbook receive` must post before the page begins. Default: none.',
    )
    .exactOptional(),
});

const move = z.record(z.string(), z.string()).superRefine((moves, context) => {
  const addresses = pluginRoutes.map((route) => moves[route] ?? route);
  for (const [from, to] of Object.entries(moves)) {
    const refuse = (message: string) => context.addIssue({ code: 'custom', path: [from], message });
    const ending = /\/$|\.\w+$/.exec(from)?.[0] ?? '';
    if (!pluginRoutes.some((route) => route === from))
      refuse(`expected ${oneOf(pluginRoutes)} as the key`);
    else if (!/^(?:\/\w[\w.-]*)+\/?$/.test(to) || !to.endsWith(ending))
      refuse(`expected a path such as \`/runbooks${from}\``);
    else if (addresses.filter((address) => address === to).length > 1)
      refuse('expected an address that the plugin does not use yet');
  }
});

export const commandTableSchema = z.record(
  z.string().regex(/^[\w.-]+(?: \S+)*$/, 'expected a program, and the words of its command'),
  z.array(z.string().min(1)),
);

const tableOrModule = z.union(
  [z.string().min(1), commandTableSchema],
  'expected the path of a module, or an object with a list for each command',
);

export const alertsSchema = z.strictObject({
  rules: z
    .array(z.string().min(1))
    .min(1)
    .describe('Prometheus rule files or patterns, relative to the config file.'),
  folder: z
    .string()
    .min(1)
    .describe("The folder with the site's pages, relative to the config file."),
  url: z
    .string()
    .refine((url) => /^https?:\/\/[^?#{]+$/.test(url) && URL.canParse(url), {
      error: 'expected the address of the folder, such as `https://sre.example/runbooks/`',
    })
    .describe('The address at which that folder is published.'),
  generator: z
    .enum(['starlight', 'hugo', 'mkdocs', 'docusaurus', 'none'])
    .describe(
      'What gives the pages their addresses. `none`: links lead to the Markdown files, as on GitHub.',
    ),
  without: z
    .array(z.string())
    .describe('Alerts that need no page in this folder. Default: none.')
    .exactOptional(),
  linkPrefix: z
    .url({
      protocol: /^https?$/,
      error: 'expected an address such as `https://git.example/ops/`',
    })
    .describe(
      'What notifications put before a link that is not a complete URL. Default: such a link is a mistake.',
    )
    .exactOptional(),
  linksGetLabels: z
    .boolean()
    .describe(
      "Whether notifications add the alert's labels to its link, so that the rules need not. Default false.",
    )
    .exactOptional(),
});

export const siteSchema = z.strictObject({
  folder: z.string().min(1).describe('The folder with its pages, relative to the config file.'),
  routes: z
    .array(z.string().startsWith('/'))
    .describe(
      'Addresses that exist without a page or a file in `public/`, such as `/calculator/`, or `/grafana/*` for another application. Default: none.',
    )
    .exactOptional(),
  base: z
    .string()
    .regex(/^\/[^\s?#]*$/, 'expected a path such as `/docs`')
    .describe(
      "Astro's `base`, if your links include it. A path outside it may then be another application's. Default: links need no base.",
    )
    .exactOptional(),
  format: z
    .enum(['directory', 'file', 'preserve'])
    .describe(
      "Astro's `build.format`. With `file`, the link of an alert may end in `.html`. Default: `directory`.",
    )
    .exactOptional(),
  locales: z
    .array(z.string().regex(/^[\w-]+$/, 'expected `root`, or a folder such as `de`'))
    .min(1)
    .describe(
      "The keys of Starlight's `locales`, the default one first, such as `['root', 'de']`. Default: one language.",
    )
    .exactOptional(),
  move: move
    .describe(
      "New addresses for those that the plugin adds, such as `{ '/status/': '/runbook-status/' }`. Default: none.",
    )
    .exactOptional(),
  examples: z
    .boolean()
    .describe(
      'Whether reports of tests keep the output of steps that pass, so that the site shows it. Default false.',
    )
    .exactOptional(),
});

export const inputsSchema = z.strictObject({
  files: z
    .array(z.string().min(1))
    .describe(
      "Files, folders or patterns, relative to the config file. Each must match a file. Default: every file that git does not ignore, apart from pages and the runner's outputs.",
    )
    .exactOptional(),
  env: z
    .array(variableName)
    .describe('Names of environment variables. Default: none.')
    .exactOptional(),
  commands: tableOrModule
    .describe(
      "The files and folders that only certain commands depend on, such as `{ 'tool backup': ['src/backup'] }`, or a module that exports such a table as `commands`. All other files concern every run. Default: none.",
    )
    .exactOptional(),
});

export const chatSchema = z.strictObject({
  webhook: z
    .string()
    .min(1)
    .describe(
      'The URL of an incoming webhook, or a file that has it, relative to the config file.',
    ),
  format: z
    .enum(formats)
    .describe('How the chat marks up text. Default: guessed from the URL, or else `slack`.')
    .exactOptional(),
});

/** Unknown keys are errors. */
const keys = z.strictObject({
  path: z
    .array(z.string().min(1))
    .describe(
      'Folders to prepend to `PATH` in every shell, relative to the config file. Default: none.',
    )
    .exactOptional(),
  env: variables
    .describe('Environment variables of every shell, with their values. Default: none.')
    .exactOptional(),
  passEnv: z
    .array(
      z
        .string()
        .regex(/^[A-Za-z_]\w*(?:_\*)?$/, 'expected a variable name, or a prefix such as `LAB_*`'),
    )
    .describe(
      "The caller's variables that tests get, besides those in `secrets` and `inputs.env`. `NAME_*` stands for all with that prefix. Default: a few such as `PATH`, proxies and certificates.",
    )
    .exactOptional(),
  clients: clients
    .describe(
      "The commands that read steps from standard input, by language or by the value of `client=`, such as `{ replica: 'psql -h \"$REPLICA\"', ruby: 'ruby -' }`. Default: `psql` for `sql`, `python3 -` for `python`, and Node for `node`.",
    )
    .exactOptional(),
  folder: z
    .enum(['caller', 'page', 'new'])
    .describe(
      'Where the steps begin: in the working directory of the caller, in the folder of the page, or in an empty folder that is removed after the run, so that pages cannot disturb each other. Default: `caller`.',
    )
    .exactOptional(),
  local: z
    .boolean()
    .describe(
      'Whether pages without a fixture or a target may change the host that runs them. Default: only those that say `local: true`.',
    )
    .exactOptional(),
  template: z
    .array(templateSection)
    .describe('Required sections of every runbook, in order. Default: none.')
    .exactOptional(),
  requiredKeys: z
    .array(z.enum(requirableKeys))
    .describe('The keys that every runbook must have below `runbook:`. Default: none.')
    .exactOptional(),
  reviewIntervalDays: z
    .int()
    .min(1, 'expected at least 1')
    .describe('After how many days a runbook is due for its next review. Default: never.')
    .exactOptional(),
  secrets: z
    .array(variableName)
    .describe('Environment variables whose values are masked in all output. Default: none.')
    .exactOptional(),
  alerts: z
    .union([z.array(z.string().min(1)), alertsSchema])
    .describe(
      'Prometheus rule files or patterns, relative to the config file, with the valid alert names. As an object, it also makes `check` follow the link of every alert. Default: any name.',
    )
    .exactOptional(),
  rules: z
    .record(
      z.string().refine((code) => Object.hasOwn(checkCodes, code), {
        error: 'expected a check code, such as `check/sleep`',
      }),
      z.enum(['error', 'warning', 'off']),
    )
    .describe(
      "Severity of single checks, such as `'check/sleep': 'off'`. A severity also turns on an optional check, such as `check/shellcheck`. Default: that of each check.",
    )
    .exactOptional(),
  maxChangeLines: z
    .int()
    .min(1, 'expected at least 1')
    .describe(
      'Most lines that `check/long-change` allows in a change, without comments and empty lines. Default: 5.',
    )
    .exactOptional(),
  docs: z
    .url({ protocol: /^https?$/, error: 'expected an address such as `https://docs.example`' })
    .describe(
      "Base URL of the diagnostics' documentation, for links `URL/reference/errors/CODE/`. Default: none.",
    )
    .exactOptional(),
  site: siteSchema
    .describe(
      'The Starlight site that publishes the pages. With it, `check` finds dead links. Default: none.',
    )
    .exactOptional(),
  drill: drillSchema
    .describe(
      'What `runbook drill` asks of an alert, besides its arrival, its link and its end. Default: nothing.',
    )
    .exactOptional(),
  reuse: z
    .boolean()
    .describe(
      'Whether `run` reuses the verdict of a run that passed, if nothing that it depends on has changed. Default false.',
    )
    .exactOptional(),
  inputs: inputsSchema
    .describe(
      'What a verdict depends on besides the steps of the page and its fixture, and the parameters. Default: every file that git does not ignore, and no variable.',
    )
    .exactOptional(),
  usage: tableOrModule
    .describe(
      "The commands of your own programs, each with its options, such as `{ 'tool drain <node>': ['--within <time>'] }`, or a module that exports such a table as `commands`. `check` compares every call on a page with it. Default: none.",
    )
    .exactOptional(),
  pages: z
    .array(z.string().min(1))
    .min(1)
    .describe(
      'Folders in which the page of an alert is looked for, relative to the config file. Default: the working directory.',
    )
    .exactOptional(),
  record: z
    .string()
    .min(1)
    .describe(
      'The file that `runbook record` writes, or a pattern for several. `judge` and `run --changed` read it, and a scenario that ends worse than it did there fails. Default: none.',
    )
    .exactOptional(),
  recordOutput: z
    .boolean()
    .describe(
      'Whether the record keeps what the steps print, so that `judge` can check an edited expectation. Default: as `site.examples`.',
    )
    .exactOptional(),
  whatChanged: z
    .string()
    .regex(
      /^[^#]+#[^#]+$/,
      'expected a page and the name of a step, such as `docs/unknown.md#list-changes`',
    )
    .describe(
      '`PAGE#STEP`, relative to the config file: a read-only step whose output each diagnosis shows as *What changed*. Default: none.',
    )
    .exactOptional(),
  chat: chatSchema
    .describe(
      'The chat that is told when a run on a target begins to change it, when that run ends, and when a scheduled job finds a page broken or recovered. Default: none.',
    )
    .exactOptional(),
  reportProblem: z
    .string()
    .regex(
      /^(?=.*\{page\})(?=.*\{step\})(?:https?:\/\/|mailto:)\S+$/,
      'expected an address with `{page}` and `{step}`, such as `https://git.example/issues/new?title={page}+{step}`',
    )
    .describe(
      'An address with `{page}` and `{step}`. On the site, each step has a link to it that reports a problem. Default: none.',
    )
    .exactOptional(),
  defaultTarget: z
    .string()
    .min(1)
    .describe('The target that applies without `--target`. Default: `local`.')
    .exactOptional(),
  targets: z
    .record(
      z.string().regex(/^[A-Za-z][\w.-]*$/, 'expected a name that starts with a letter'),
      targetSchema,
    )
    .refine((targets) => !Object.hasOwn(targets, 'local'), {
      error: 'expected a name other than `local`, which always exists',
    })
    .describe(
      "Environments for `--target`, by name. `local`, which uses the pages' fixtures, always exists. Default: none.",
    )
    .exactOptional(),
});

/** With a misspelled name, a target's steps would go to the client of the tests. */
export const runbookConfigSchema = keys.superRefine((config, context) => {
  const known = Object.keys({ ...builtInClients, ...config.clients });
  for (const [target, { clients = {} }] of Object.entries(config.targets ?? {}))
    for (const name of Object.keys(clients).filter((each) => !known.includes(each)))
      context.addIssue({
        code: 'custom',
        path: ['targets', target, 'clients', name],
        message: `expected a client that the config's own \`clients\` has too: ${oneOf(known)}`,
      });
});
