/** Files with lines `NAME=value`. Not Node's `parseEnv`, which loses settings in some versions, each in its own way. */

/** A value in quotes may span lines; one without ends at a comment. */
const setting =
  /^[ \t]*(?:export[ \t]+)?([^\s#=]+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|`([^`]*)`|([^#\n]*))/gm;

/** The last value of each name. Other lines are ignored. */
export function parseEnvFile(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...text.replaceAll('\r', '').matchAll(setting)].map(
      ([, name, double, single, back, bare = '']) => [
        name,
        double?.replaceAll('\\n', '\n') ?? single ?? back ?? bare.trim(),
      ],
    ),
  );
}
