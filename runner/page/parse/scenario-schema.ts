// The schema of the `scenario:` key. Messages complete the sentence *Unexpected X, …*.
import * as z from 'zod';
import type { ScenarioFacts } from '../../model/runbook.ts';
import { alertNameForm } from './alert-slug.ts';
import { objectsSchema, plantedSchema } from './front-matter.ts';

const form = (pattern: RegExp, expected: string) =>
  z.string({ error: expected }).regex(pattern, { error: expected });

const slug = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;

const values = (example: string) =>
  z
    .record(
      z.string().regex(/^[A-Za-z_]\w*$/),
      z
        .union([z.string(), z.number(), z.boolean()], { error: 'expected a value' })
        .transform(String),
      { error: `expected names with values, such as \`{ ${example} }\`` },
    )
    .default({});

const goodEnd = z.enum(['fixed', 'mitigated', 'handed-over']);
const expectedEnds =
  'expected `fixed`, `mitigated`, `handed-over` or a list of them; or `mended` or `escalated`';

function readEnds(ends: z.infer<typeof shape.ends>): Pick<ScenarioFacts, 'ends' | 'accepts'> {
  if (ends === 'mended' || ends === 'escalated') return { ends };
  const accepts = [ends].flat();
  return { ends: accepts.includes('fixed') ? 'mended' : 'escalated', accepts };
}

const phrases = 'expected words of the instruction, such as `[Switch on, $HIT]`';

/** YAML reads a port as a number. */
const words = z.union([z.string().regex(/\S/), z.number()]).transform(String);

const firstScreen = z.union(
  [
    z.literal('all-clear'),
    z.strictObject({ shows: z.array(words).min(1), fixes: z.array(words).default([]) }),
  ],
  {
    error:
      'expected `all-clear`, or the cause and perhaps its fixes, such as `{ shows: [$HIT, /var/log], fixes: [disk-full $HIT] }`',
  },
);

/** YAML reads `3` as a number, and `true` as a boolean. */
const answer = z.union([z.string().min(1), z.number(), z.boolean()]).transform(String);

const shape = {
  fixture: form(slug, 'expected the name of a fixture, such as `cluster`').optional(),
  with: values('NODE_COUNT: 5'),
  alert: form(alertNameForm, 'expected the name of an alert, such as `DiskFull`').optional(),
  labels: values('node: $HIT'),
  page: form(
    /\.(?:mdx?|markdown)$/i,
    'expected the path of a page, such as `../upgrade.md`',
  ).optional(),
  parameters: values('NODE: $HIT'),
  ends: z
    .union(
      [z.enum(['mended', 'escalated']), goodEnd, z.array(goodEnd).min(1, { error: expectedEnds })],
      { error: expectedEnds },
    )
    .default('mended'),
  names: z
    .array(form(/\S/, 'expected a word'), {
      error: 'expected what a hand-over must name, such as `[$HIT, /var/log]`',
    })
    .optional(),
  firstScreen: firstScreen.exactOptional(),
  planted: plantedSchema.exactOptional(),
  rollback: z.boolean({ error: 'expected `true` or `false`' }).default(false),
  /** The anchor of the section at which the run begins. */
  section: z.string({ error: 'expected an anchor, such as `how-it-works`' }).exactOptional(),
  answers: z
    .record(z.string(), z.union([answer.transform((one) => [one]), z.array(answer).min(1)]), {
      error: 'expected the names of steps by hand, each with its answer',
    })
    .exactOptional(),
  asked: z
    .union(
      [
        form(/\S/, phrases),
        z.array(z.union([form(/\S/, phrases), z.number()])).min(1, { error: phrases }),
      ],
      { error: phrases },
    )
    .transform((given) => [given].flat().map(String))
    .optional(),
  unchanged: form(/\S/, 'expected the reason why the page should change nothing').optional(),
  outage: form(/\S/, 'expected the reason why the page may stop the service').exactOptional(),
  volatile: objectsSchema.exactOptional(),
  source: form(/\S/, 'expected where such an incident was reported').optional(),
  tags: z
    .array(form(slug, 'expected lower-case letters, digits and hyphens'), {
      error: 'expected a list of tags, such as `[weekly]`',
    })
    .default([]),
};

export const scenarioKeys: readonly string[] = Object.keys(shape);

/** Unknown keys are errors. */
export const scenarioFactsSchema = z
  .strictObject(shape)
  .superRefine(({ alert, page, labels }, context) => {
    const refuse = (key: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [key], message });
    if (alert === undefined && page === undefined)
      refuse('alert', 'expected the alert that fires, or `page` for planned work');
    if (alert !== undefined && page !== undefined)
      refuse('page', 'expected none beside `alert`: the alert leads to the page');
    if (alert === undefined && Object.keys(labels).length > 0)
      refuse('labels', 'expected `parameters`: only an alert has labels');
  })
  .transform(
    ({ fixture, alert, page, source, names, asked, unchanged, ...frontMatter }): ScenarioFacts => ({
      ...frontMatter,
      ...readEnds(frontMatter.ends),
      ...(names && { names }),
      ...(fixture !== undefined && { fixture }),
      ...(alert !== undefined && { alert }),
      ...(page !== undefined && { page }),
      ...(source !== undefined && { source }),
      ...(asked !== undefined && { asked }),
      ...(unchanged !== undefined && { unchanged }),
    }),
  );
