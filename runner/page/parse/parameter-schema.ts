// The schema of `parameters:` in the front matter. Messages complete the sentence *Unexpected X, …*.

import * as z from 'zod';
import type { ValueType } from '../../model/expectation.ts';
import { oneOf } from '../../model/one-of.ts';
import type { Parameter } from '../../model/parameter.ts';
import { wantedInstead } from '../../model/parameter-value.ts';
import { isReservedVariable } from '../../model/reserved-variables.ts';
import { valueTypes } from '../../model/value-type.ts';

/** All types except `any`, which would not describe the expected value. */
const types = valueTypes.filter((type) => type !== 'any');

const sentence = z
  .string({ error: 'expected one sentence' })
  .refine((text) => text.trim() !== '', { error: 'expected one sentence' });

/** YAML parses `3` and `true` as other types, but a shell variable needs the original text. */
const value = z
  .union([z.string(), z.number(), z.boolean()], { error: 'expected a value, in quotes' })
  .transform(String);

const parameterSchema = z.strictObject(
  {
    /** Type of the value. Default `string`. */
    type: z
      .enum(types as [ValueType, ...ValueType[]], { error: `expected ${oneOf(types)}` })
      .default('string'),
    /** One sentence for the person who has to provide the value. */
    description: sentence,
    /** ECMAScript expression (flag `u`) that the whole value must match. Default: none. */
    pattern: z
      .string({ error: 'expected a regular expression' })
      .refine(isExpression, { error: 'expected a regular expression of JavaScript' })
      .optional(),
    /** The allowed values. Default: none, any value. */
    choices: z
      .array(value, { error: 'expected a list of values' })
      .min(1, { error: 'expected at least one value' })
      .optional(),
    /** For documentation only; never used in a run. Default: the default, or none. */
    example: value.optional(),
    /** Used if there is no other value. Default: none, so a run without a value is refused. */
    default: value.optional(),
    /** Name of the alert label that contains the value. Default: none. */
    label: z
      .string({ error: 'expected the name of an alert label' })
      .regex(/^[A-Za-z_]\w*$/, { error: 'expected the name of an alert label, such as `instance`' })
      .optional(),
    /** The label is an address such as `db-1:9100`, of which the parameter takes the host. Default false. */
    withoutPort: z.boolean({ error: 'expected `true` or `false`' }).optional(),
  },
  {
    error: ({ code }) =>
      code === 'invalid_type' ? 'expected a `description` at least' : undefined,
  },
);

type DeclaredParameter = z.output<typeof parameterSchema>;

export const parameterKeys: readonly string[] = Object.keys(parameterSchema.shape);

/** By shell variable, the description of its value. Unknown keys are errors. */
export const parametersSchema = z
  .record(z.string(), parameterSchema, {
    error: 'expected names of shell variables, each with a `description`',
  })
  .superRefine((parameters, context) => {
    for (const [name, declared] of Object.entries(parameters)) {
      const problem = nameProblem(name);
      if (problem !== undefined) {
        context.addIssue({ code: 'custom', path: [name], message: problem, params: { of: 'key' } });
      }
      for (const [path, message] of valueProblems(declared))
        context.addIssue({ code: 'custom', path: [name, ...path], message });
    }
  })
  .transform((parameters) => Object.entries(parameters).map(toParameter));

function nameProblem(name: string): string | undefined {
  if (!/^[A-Z][A-Z0-9_]*$/.test(name)) return 'expected the name of a variable, such as `NODE_ID`';
  return isReservedVariable(name)
    ? 'expected a variable that the shell does not use itself'
    : undefined;
}

function* valueProblems(
  declared: DeclaredParameter,
): Iterable<readonly [path: readonly (string | number)[], message: string]> {
  const { pattern, choices, type } = declared;
  const form = { type, ...(pattern !== undefined && { pattern }) };
  for (const [index, choice] of (choices ?? []).entries()) {
    const wanted = wantedInstead(form, choice);
    if (wanted !== undefined) yield [['choices', index], `expected ${wanted}`];
  }
  const whole = { ...form, ...(choices && { choices }) };
  const { example } = declared;
  // A reader cannot tell from a regular expression what to type.
  if (pattern !== undefined && type !== 'secret' && (example ?? declared.default) === undefined)
    yield [[], 'expected an `example` or a `default` that fits the `pattern`'];
  const wanted = example === undefined ? undefined : wantedInstead(whole, example);
  if (wanted !== undefined) yield [['example'], `expected ${wanted}`];
  const instead = judgeDefault(declared.default, whole);
  if (instead !== undefined) yield [['default'], `expected ${instead}`];
}

/** Returns what is expected instead. A default may be empty, which makes its parameter optional. */
function judgeDefault(
  preset: string | undefined,
  form: Parameters<typeof wantedInstead>[0],
): string | undefined {
  if (preset === undefined) return undefined;
  if (form.type === 'secret') return 'no default: a page must not contain secrets';
  return wantedInstead({ ...form, default: preset }, preset);
}

function toParameter([name, declared]: readonly [string, DeclaredParameter]): Parameter {
  const { type, description, example, pattern, choices, label } = declared;
  return {
    name,
    type,
    description,
    ...(pattern !== undefined && { pattern }),
    ...(choices && { choices }),
    example: example ?? declared.default ?? '',
    ...(declared.default !== undefined && { default: declared.default }),
    ...(label !== undefined && { label }),
    ...(declared.withoutPort && { withoutPort: true }),
  };
}

function isExpression(pattern: string): boolean {
  try {
    return new RegExp(pattern, 'u') instanceof RegExp;
  } catch {
    return false;
  }
}
