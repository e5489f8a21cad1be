// What the steps of each runbook need of a server.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fullPath } from '../../../ops/commands/api/action.ts';
import { parseRunbook } from '../../../runner/index.ts';
import { commandIn } from './commands.ts';
import { metricsIn, operationsAt } from './names.ts';

type Commands = ReadonlyMap<string, readonly string[]>;

/** By the page's path below `operations/`. */
export function pageNeeds(
  root: string,
  commands: Commands,
): ReadonlyMap<string, readonly string[]> {
  const folder = join(root, 'content/operations');
  return new Map(
    globSync('**/*.md', { cwd: folder }).flatMap((path) => {
      const { runbook } = parseRunbook({ path, text: readFileSync(join(folder, path), 'utf8') });
      if (runbook.runbook === undefined) return [];
      const code = runbook.sections
        .filter((section) => section.role !== 'teardown')
        .flatMap(({ steps }) => steps)
        .map((step) => step.code)
        .join('\n');
      const scripts = (code.match(/[\w-]+\.sh\b/g) ?? [])
        .map((name) => join(root, 'scripts', name))
        .filter((file) => existsSync(file))
        .map((file) => readFileSync(file, 'utf8'));
      return [[path.replace(/\.md$/, ''), needsOfCode([code, ...scripts].join('\n'), commands)]];
    }),
  );
}

export function needsOfCode(code: string, commands: Commands): readonly string[] {
  const text = code.replaceAll('\\\n', ' ');
  const called = [...text.matchAll(/engram-ops"? +(?=(.*))/g)].flatMap(([, rest = '']) => {
    const line = rest.replace(/(?<=[a-z])(?=[);|'"])/g, ' ');
    if (rest.startsWith('api ')) return requestOf(rest);
    return commands.get(commandIn(line, [...commands.keys()]) ?? '') ?? [];
  });
  // Addresses of nodes, as `curl` gets them. Prometheus has paths below /api/v1/ too.
  const fetched = [
    ...text.matchAll(/(?::7432|\$\{\w+[^}]*\}|\$\w+)(\/(?:api|health|metrics)[^\s"']*)/g),
  ].flatMap(([, path = '']) => operationsAt(path));
  return [...called, ...fetched, ...metricsIn(text)];
}

function requestOf(line: string): readonly string[] {
  const plain = line.replace(/\$\{[^}]*\}/g, '$VALUE').replace(/["']/g, '');
  const [, method = '', path = ''] = /^api +(\S+) +([^\s;|)]+)/.exec(plain) ?? [];
  const found = operationsAt(fullPath(path), method.startsWith('$') ? undefined : [method]);
  if (found.length > 0) return found;
  throw new Error(
    `Unexpected \`engram-ops ${line}\` on a page, expected a method and a path of the API`,
  );
}
