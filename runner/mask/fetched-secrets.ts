// Finds the secrets that a step asks for by their name, and prints. They may have any form, so only its commands tell.
import { gap, type PrintedPipeline } from '../model/printed-pipeline.ts';
import { isNoValue, namesPlainField, namesSecret } from './names.ts';

/**
 * Each of these matches a pipeline that prints the value of a secret. Its group `name` must name a secret. A `field` of a
 * store for secrets is one, unless its name says otherwise.
 */
const fetchesValue = [
  // The certificate in a Secret is public.
  /\b(?:kubectl|oc) (?:.* )?get (?:.* )?secrets?[ /](?!.*\.crt\b).*\.data\b(?! *\| *(?:keys|length)\b)/,
  /\b(?:vault|bao) kv get (?:.* )?--?field[= ](?<field>[\w.-]+)/,
  /\b(?:vault|bao) kv get .*\| [jy]q (?:-\S+ )*\.data[\w.]*\.(?<field>\w+)/,
  /\b(?:vault|bao) read (?:.* )?--?field[= ](?<name>[\w.-]+)/,
  /\baws (?:.* )?secretsmanager get-secret-value .*\bSecretString\b/,
  /\baws (?:.* )?ssm get-parameter (?=.*--with-decryption).*\.Value\b/,
  /\baws (?:.* )?ecr get-login-password\b/,
  /\bgcloud (?:.* )?(?:secrets versions access|auth print-(?:access|identity)-token)\b/,
  /\baz keyvault secret show .*--query[= ]value\b/,
  /\b(?:terraform|terragrunt|tofu) (?:-\S+ )*output (?:-\S+ )*(?<name>\w[\w-]*)/,
  /\bprintenv (?<name>\w+)(?: \||$)/,
  /\b[jy]q (?:-\S+ )*[\w.[\]]*\.(?<name>\w+)(?: *\| *@base64d)?(?: |$)/,
];

/** Each of these matches a pipeline that may print all fields of a secret, with their names. */
const fetchesFields = [
  /\b(?:kubectl|oc) (?:.* )?get (?:.* )?secrets?[ /](?!.*\bindex \.data).*\.data(?![\w.[]| *\| *(?:keys|length)\b)/,
  /\b(?:vault|bao) kv get (?!(?:.* )?--?field\b)/,
  /\baws (?:.* )?secretsmanager get-secret-value .*\bSecretString\b(?!.*\| [jy]q .*\.\w)/,
];

/** Matches a command that only decodes or cuts its input. */
const decoder = /^(?:base64|cat|cut|grep|head|[jy]q|sort|tail|tee|tr)(?: |$)/;

/** A longer line is not taken apart. */
const longestLine = 8000;

/** Returns the pipelines whose output a step prints. */
export type ListPipelines = () => readonly PrintedPipeline[];

/** Returns the values in the output of a step such as `vault kv get -field=password`. */
export function findFetchedSecrets(
  listPipelines: ListPipelines,
  output: string,
): readonly string[] {
  if (output === '') return [];
  const pipelines = listPipelines();
  const values = pipelines.filter(printsValue);
  const hasFields = pipelines.some(printsFields);
  if (values.length === 0 && !hasFields) return [];
  const lines = output.split(/[\r\n]/).filter(({ length }) => length <= longestLine);
  return [
    ...values.flatMap((pipeline) => lines.flatMap((line) => readValue(line, pipeline) ?? [])),
    ...(hasFields ? lines.flatMap(readFields) : []),
  ].filter((value) => value.length >= 4 && !isNoValue(value));
}

export function printsValue({ commands }: PrintedPipeline): boolean {
  return matchesAny(fetchesValue, commands);
}

export function printsFields({ commands }: PrintedPipeline): boolean {
  return matchesAny(fetchesFields, commands);
}

function matchesAny(forms: readonly RegExp[], commands: readonly string[]): boolean {
  if (!commands.slice(1).every((command) => decoder.test(command))) return false;
  const pipeline = commands.join(' | ');
  return forms.some((form) => {
    const match = form.exec(pipeline);
    const { name, field } = match?.groups ?? {};
    if (match === null || (field !== undefined && namesPlainField(field))) return false;
    return name === undefined || namesSecret(name);
  });
}

/** Returns what stands in the pipeline's place, if this may be the line that the step prints for it. */
function readValue(line: string, { before, after }: PrintedPipeline): string | undefined {
  const heads = (before.split('\n').at(-1) ?? '').split(gap);
  const tails = (after.split('\n')[0] ?? '').split(gap);
  const [first = '', last = ''] = [heads[0], tails.at(-1)];
  if (!line.startsWith(first) || !line.endsWith(last)) return undefined;
  let rest = line.slice(first.length, line.length - last.length);
  for (const head of heads.slice(1)) {
    if (!rest.includes(head)) return undefined;
    rest = rest.slice(rest.indexOf(head) + head.length);
  }
  for (const tail of tails.slice(0, -1).toReversed()) {
    if (!rest.includes(tail)) return undefined;
    rest = rest.slice(0, rest.lastIndexOf(tail));
  }
  // Without any text around it, only a single word tells the value from what other commands have printed.
  const isFramed = /\w/.test([...heads, ...tails].join(''));
  if (!isFramed && (/\s/.test(rest) || rest.startsWith('{"'))) return undefined;
  return rest.trim().replace(/^"(.*)",?$/, '$1');
}

/** Returns the values of `"name": "value"`, of `name: value`, of `name=value` and of a row with two columns. */
function readFields(line: string): readonly string[] {
  const members = [...line.matchAll(/"([\w.-]+)": ?"((?:[^"\\]|\\.)+)"/g)];
  const row = /^\s*([\w.-]+)(?:: +|=|\t| {2,})(\S+(?: \S+)*)\s*$/.exec(line);
  return (row === null ? members : [row])
    .filter(([, name = '']) => !namesPlainField(name))
    .map(([, , value = '']) => value);
}
