// A mock production system, and a caller who can reach it through variables and through files in a home folder.
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cliEnvironment } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';

const homeFiles = [
  '.pgpass',
  '.kube/config',
  '.ssh/config',
  '.aws/credentials',
  '.config/tool/key',
];

/**
 * `client VERB WHO` stands for any tool that talks to production. It looks for the mark in its whole environment, in the
 * files that its variables name, and in its home folder. If it finds one, production has received its call.
 */
const formatClient = (mark: string, log: string) => `#!/bin/bash
files=("$HOME"/{${homeFiles.join(',')}} "$XDG_CONFIG_HOME/tool/key" \${KUBECONFIG//:/ } "$PGPASSFILE")
found=$(env | grep -F ${mark} | cut -d = -f 1; grep -lsF ${mark} "\${files[@]}")
echo "$1 $2 \${INSIDE:-no} \${found:+reached }"$found >> '${log}'
echo ok
`;

export interface Call {
  readonly verb: string;
  readonly who: string;
  /** Whether it was made behind the prefix of a fixture. */
  readonly isInside: boolean;
  /** The variables and files through which the call has reached production. Empty: it has not. */
  readonly ways: readonly string[];
}

/** `variable` is one more that leads to production, under a name that no list can know. */
export async function createProduction(variable: string) {
  const mark = 'production-mark';
  const tools = await scratchFolder();
  const log = join(tools, 'calls');
  const kubeConfig = `current-context: ${mark}\ncontexts: [{ name: ${mark}, context: {} }]\n`;
  const folder = await scratchFolder({
    ...Object.fromEntries(homeFiles.map((file) => [`home/${file}`, mark])),
    'home/.kube/config': kubeConfig,
    kubeconfig: kubeConfig,
    'settings/tool/key': mark,
    'bin/client': formatClient(mark, log),
  });
  chmodSync(join(folder, 'bin/client'), 0o755);
  const env = {
    ...cliEnvironment,
    PATH: `${join(folder, 'bin')}:${cliEnvironment['PATH']}`,
    HOME: join(folder, 'home'),
    XDG_CONFIG_HOME: join(folder, 'settings'),
    XDG_CACHE_HOME: join(cliEnvironment['TMPDIR'] ?? '', 'cache'),
    KUBECONFIG: join(folder, 'kubeconfig'),
    PGHOST: `${mark}.invalid`,
    SSH_AUTH_SOCK: join(folder, mark),
    AWS_PROFILE: mark,
    [variable]: mark,
  };
  const listCalls = (): readonly Call[] => {
    const lines = existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [];
    return lines.map((line) => {
      const [verb = '', who = '', inside, , ...ways] = line.trim().split(' ');
      return {
        verb,
        who,
        isInside: inside === 'yes',
        ways: ways.map((way) => way.replace(`${folder}/`, '')),
      };
    });
  };
  return { env, listCalls };
}
