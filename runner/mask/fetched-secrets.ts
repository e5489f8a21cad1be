// Finds the secrets that a step asks for by their name, and prints alone. They may have any form, so only its commands tell.
import { isNoValue, namesSecret } from './names.ts';

/** Each of these matches a command that prints the value of a secret. If it has a group, that must name a secret. */
const fetches = [
  // The certificate in a Secret is public.
  /^(?:kubectl|oc) (?:.* )?get (?:.* )?secrets?[ /](?!.*\.crt\b).*\.data\b/,
  /^(?:vault|bao) (?:kv get|read) (?:.* )?--?field[= ]["']?([\w.-]+)/,
  /^aws (?:.* )?secretsmanager get-secret-value .*\bSecretString\b/,
  /^aws (?:.* )?ssm get-parameter (?=.*--with-decryption).*\.Value\b/,
  /^aws (?:.* )?ecr get-login-password\b/,
  /^gcloud (?:.* )?(?:secrets versions access|auth print-(?:access|identity)-token)\b/,
  /^az keyvault secret show .*--query[= ]["']?value\b/,
  /\bprintenv (\w+)["']?\s*$/,
  /\b[jy]q (?:-\S+ )*["']?[\w.[\]]*\.(\w+)(?: *\| *@base64d)?["']?(?: |$)/,
];

/** Matches what may stand before a command whose output is printed, as in `echo "$(sudo `. */
const opening = /^\s*(?:(?:echo|printf) [^$]*\$\()?(?:sudo )?/;
/** Matches output that goes into a file, a variable, or a program that does more than decode it. */
const goesElsewhere =
  /(?<!2)>|\$\(.*\b(?:[jy]q|printenv) |\| *(?! |@base64d|(?:base64(?:decode)?|cat|cut|head|[jy]q|tail|tee|tr)\b)/;

/** Returns the words that have a line to themselves in the output of a step such as `vault kv get -field=password`. */
export function findFetchedSecrets(code: string, output: string): readonly string[] {
  const pipelines = code.replaceAll(/\s*\\\n\s*|(?<=\|)\s*\n\s*/g, ' ').split(/\n|;|&&|\|\|/);
  if (!pipelines.some(printsSecret)) return [];
  return (output.match(/^\S+$/gm) ?? []).filter((word) => !isNoValue(word));
}

function printsSecret(pipeline: string): boolean {
  const command = pipeline.replace(opening, '');
  if (command.startsWith('#') || goesElsewhere.test(command)) return false;
  return fetches.some((form) => {
    const match = form.exec(command);
    return match !== null && (match[1] === undefined || namesSecret(match[1]));
  });
}
