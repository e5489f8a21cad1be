// Finds the secrets that a step asks for by their name, and prints alone. They may have any form, so only its commands tell.
import { isNoValue, namesSecret } from './names.ts';

/** Each of these matches a command that prints the value of a secret. If it has a group, that must name a secret. */
const fetches = [
  // The certificate in a Secret is public.
  /\b(?:kubectl|oc) (?:.* )?get (?:.* )?secrets?[ /](?!.*\.crt\b).*\.data\b/,
  /\b(?:vault|bao) (?:kv get|read) (?:.* )?--?field[= ]([\w.-]+)/,
  /\baws (?:.* )?secretsmanager get-secret-value .*\bSecretString\b/,
  /\baws (?:.* )?ssm get-parameter (?=.*--with-decryption).*\.Value\b/,
  /\baws (?:.* )?ecr get-login-password\b/,
  /\bgcloud (?:.* )?(?:secrets versions access|auth print-(?:access|identity)-token)\b/,
  /\baz keyvault secret show .*--query[= ]value\b/,
  /\bprintenv (\w+)(?: \||$)/,
  /\b[jy]q (?:-\S+ )*[\w.[\]]*\.(\w+)(?: *\| *@base64d)?(?: |$)/,
];

/** Matches a command that only decodes or cuts its input. */
const decoder = /^(?:base64|cat|cut|head|[jy]q|tail|tee|tr)(?: |$)/;

/** Returns the commands of each pipeline whose output a step prints. */
export type ListPipelines = () => readonly (readonly string[])[];

/** Returns the words that have a line to themselves in the output of a step such as `vault kv get -field=password`. */
export function findFetchedSecrets(
  listPipelines: ListPipelines,
  output: string,
): readonly string[] {
  // A pattern for a whole line could overflow the stack for a word of several megabytes.
  const words = output
    .split(/[\r\n]/)
    .filter((line) => line.length >= 4 && !/\s/.test(line) && !isNoValue(line));
  // Most outputs have no such word, and their step is then not parsed.
  return words.length > 0 && listPipelines().some(printsSecret) ? words : [];
}

function printsSecret(commands: readonly string[]): boolean {
  if (!commands.slice(1).every((command) => decoder.test(command))) return false;
  const pipeline = commands.join(' | ');
  return fetches.some((form) => {
    const match = form.exec(pipeline);
    return match !== null && (match[1] === undefined || namesSecret(match[1]));
  });
}
