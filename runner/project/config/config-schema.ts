// The schema of `export const config` in a config file. Loaded only if there is one.

import * as z from 'zod';
import { holdsSecret } from '../../mask/secrets.ts';
import { builtInClients } from '../../model/clients.ts';
import { oneOf } from '../../model/one-of.ts';
import { requirableKeys } from '../../model/review.ts';
import { pluginRoutes } from '../../model/site.ts';
import { checkCodes } from '../../page/check/codes.ts';
import { parseDuration } from '../../page/parse/duration.ts';
import { isFreeName } from '../../page/parse/step-block.ts';
import { formats } from '../../system/chat/chats.ts';
import type { RunbookConfig } from './runbook-config.ts';

const variableName = z
  .string()
  .regex(/^[A-Za-z_]\w*$/, 'expected a variable name of letters, digits and `_`');

/** Name → value. */
const variables = z.record(variableName, z.string());

const templateSection = z.union(
  [
    z.string().min(1),
    z.strictObject({
      title: z.string().min(1),
      contains: z.enum(['table', 'steps']).exactOptional(),
      unless: z.literal('decision').exactOptional(),
    }),
  ],
  'expected a title, or an object with a `title`',
);

const decision = z.enum(['run', 'confirm', 'refuse']);

const policy = z.union(
  [
    z.enum(['open', 'production']),
    z.strictObject({
      unclassed: decision.exactOptional(),
      mutating: decision.exactOptional(),
      destructive: decision.exactOptional(),
      secondPerson: z.enum(['mutating', 'destructive']).exactOptional(),
      breakGlass: z.boolean().exactOptional(),
    }),
  ],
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
    .refine((command) => !holdsSecret('', command), {
      error: 'expected no secret, because readers copy the command: take it from a variable',
    }),
);

const target = z.strictObject({
  shell: z.string().min(1).exactOptional(),
  clients: clients.exactOptional(),
  lock: z.string().min(1).exactOptional(),
  env: variables.exactOptional(),
  parameters: variables.exactOptional(),
  checkParameters: variables.exactOptional(),
  secrets: z.array(variableName).exactOptional(),
  policy: policy.exactOptional(),
  labels: z.record(z.string().min(1), z.string()).exactOptional(),
});

const time = z
  .string()
  .refine((text) => (parseDuration(text) ?? 0) > 0, { error: 'expected a time such as `60s`' });
const alertPattern = z
  .string()
  .regex(/^[\w*]+$/, 'expected the name of an alert, with `*` for any text');

const drill = z.strictObject({
  within: time.exactOptional(),
  pager: z.strictObject({ receiver: z.string().min(1), within: time }).exactOptional(),
  checks: z.array(z.string().min(1)).exactOptional(),
  endsWithin: z.record(alertPattern, time).exactOptional(),
  heartbeats: z.array(alertPattern).exactOptional(),
  alone: z.array(alertPattern).exactOptional(),
  diagnosed: z.array(alertPattern).exactOptional(),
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

/** Unknown keys are errors. */
const keys = z.strictObject({
  path: z.array(z.string().min(1)).exactOptional(),
  env: variables.exactOptional(),
  passEnv: z
    .array(
      z
        .string()
        .regex(/^[A-Za-z_]\w*(?:_\*)?$/, 'expected a variable name, or a prefix such as `LAB_*`'),
    )
    .exactOptional(),
  clients: clients.exactOptional(),
  folder: z.enum(['caller', 'page', 'new']).exactOptional(),
  local: z.boolean().exactOptional(),
  template: z.array(templateSection).exactOptional(),
  requiredKeys: z.array(z.enum(requirableKeys)).exactOptional(),
  reviewIntervalDays: z.int().min(1, 'expected at least 1').exactOptional(),
  secrets: z.array(variableName).exactOptional(),
  alerts: z
    .union([
      z.array(z.string().min(1)),
      z.strictObject({
        rules: z.array(z.string().min(1)).min(1),
        folder: z.string().min(1),
        url: z.string().refine((url) => /^https?:\/\/[^?#{]+$/.test(url) && URL.canParse(url), {
          error: 'expected the address of the folder, such as `https://sre.example/runbooks/`',
        }),
        generator: z.enum(['starlight', 'hugo', 'mkdocs', 'docusaurus', 'none']),
        without: z.array(z.string()).exactOptional(),
        linkPrefix: z
          .url({
            protocol: /^https?$/,
            error: 'expected an address such as `https://git.example/ops/`',
          })
          .exactOptional(),
        linksGetLabels: z.boolean().exactOptional(),
      }),
    ])
    .exactOptional(),
  rules: z
    .record(
      z.string().refine((code) => Object.hasOwn(checkCodes, code), {
        error: 'expected a check code, such as `check/sleep`',
      }),
      z.enum(['error', 'warning', 'off']),
    )
    .exactOptional(),
  maxChangeLines: z.int().min(1, 'expected at least 1').exactOptional(),
  docs: z
    .url({ protocol: /^https?$/, error: 'expected an address such as `https://docs.example`' })
    .exactOptional(),
  site: z
    .strictObject({
      folder: z.string().min(1),
      routes: z.array(z.string().startsWith('/')).exactOptional(),
      base: z
        .string()
        .regex(/^\/[^\s?#]*$/, 'expected a path such as `/docs`')
        .exactOptional(),
      locales: z
        .array(z.string().regex(/^[\w-]+$/, 'expected `root`, or a folder such as `de`'))
        .min(1)
        .exactOptional(),
      move: move.exactOptional(),
      examples: z.boolean().exactOptional(),
    })
    .exactOptional(),
  drill: drill.exactOptional(),
  reuse: z.boolean().exactOptional(),
  inputs: z
    .strictObject({
      files: z.array(z.string().min(1)).exactOptional(),
      env: z.array(variableName).exactOptional(),
      commands: tableOrModule.exactOptional(),
    })
    .exactOptional(),
  usage: tableOrModule.exactOptional(),
  pages: z.array(z.string().min(1)).min(1).exactOptional(),
  record: z.string().min(1).exactOptional(),
  recordOutput: z.boolean().exactOptional(),
  whatChanged: z
    .string()
    .regex(
      /^[^#]+#[^#]+$/,
      'expected a page and the name of a step, such as `docs/unknown.md#list-changes`',
    )
    .exactOptional(),
  chat: z
    .strictObject({ webhook: z.string().min(1), format: z.enum(formats).exactOptional() })
    .exactOptional(),
  defaultTarget: z.string().min(1).exactOptional(),
  targets: z
    .record(
      z.string().regex(/^[A-Za-z][\w.-]*$/, 'expected a name that starts with a letter'),
      target,
    )
    .refine((targets) => !Object.hasOwn(targets, 'local'), {
      error: 'expected a name other than `local`, which always exists',
    })
    .exactOptional(),
});

/** With a misspelled name, a target's steps would go to the client of the tests. */
export const runbookConfigSchema: z.ZodType<RunbookConfig> = keys.superRefine((config, context) => {
  const known = Object.keys({ ...builtInClients, ...config.clients });
  for (const [target, { clients = {} }] of Object.entries(config.targets ?? {}))
    for (const name of Object.keys(clients).filter((each) => !known.includes(each)))
      context.addIssue({
        code: 'custom',
        path: ['targets', target, 'clients', name],
        message: `expected a client that the config's own \`clients\` has too: ${oneOf(known)}`,
      });
});
