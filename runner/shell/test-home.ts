// The home folder of a test. It is empty, so that no program finds the caller's settings or credentials.
import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

/** The programs in `PATH` need these folders of the caller's home folder to start. By the variable that names each. */
export const toolFolders: Readonly<Record<string, string>> = {
  ASDF_DATA_DIR: '.asdf',
  MISE_DATA_DIR: '.local/share/mise',
  MISE_STATE_DIR: '.local/state/mise',
  MISE_CONFIG_DIR: '.config/mise',
  VOLTA_HOME: '.volta',
  NODENV_ROOT: '.nodenv',
  PYENV_ROOT: '.pyenv',
  PYTHONUSERBASE: '.local',
  RBENV_ROOT: '.rbenv',
  RUSTUP_HOME: '.rustup',
  GOMODCACHE: 'go/pkg/mod',
};

/** With it, asdf and mise choose the version of a program. */
const versionsFile = '.tool-versions';

/** Creates the folder, unless it exists, and returns the variables that lead programs to it. */
export function provideHome(home: string, callersHome: string): Readonly<Record<string, string>> {
  if (!existsSync(home)) {
    mkdirSync(home, { mode: 0o700 });
    const versions = join(callersHome, versionsFile);
    if (existsSync(versions)) copyFileSync(versions, join(home, versionsFile));
  }
  const tools = Object.entries(toolFolders)
    .map(([name, path]) => [name, join(callersHome, path)] as const)
    .filter(([, path]) => existsSync(path));
  return {
    ...Object.fromEntries(tools),
    HOME: home,
    // Before version 15, libpq takes the home folder from the list of accounts, and not from `HOME`.
    PGPASSFILE: join(home, '.pgpass'),
    PGSERVICEFILE: join(home, '.pg_service.conf'),
    PGSSLCERT: join(home, '.postgresql/postgresql.crt'),
    PGSSLKEY: join(home, '.postgresql/postgresql.key'),
    // Kerberos finds the caller's tickets by the id of the account.
    KRB5CCNAME: `FILE:${join(home, '.krb5cc')}`,
    // On EC2, the tools of AWS would take the role of the host.
    AWS_EC2_METADATA_DISABLED: 'true',
  };
}
