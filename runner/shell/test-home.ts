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

/** Nothing listens on this port. */
const nowhere = '127.0.0.1:1';

/** On a cloud's host, its tools and libraries would ask the metadata server for the role of that host. */
const withoutCloudRoles = {
  AWS_EC2_METADATA_DISABLED: 'true',
  GCE_METADATA_HOST: nowhere,
  GCE_METADATA_ROOT: nowhere,
  GCE_METADATA_IP: nowhere,
  AZURE_POD_IDENTITY_AUTHORITY_HOST: `http://${nowhere}`,
  // This leaves the managed identity out of `DefaultAzureCredential`.
  AZURE_TOKEN_CREDENTIALS: 'dev',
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
    // Java takes the home folder from the list of accounts too.
    JAVA_TOOL_OPTIONS: `-Duser.home="${home}"`,
    ...withoutCloudRoles,
  };
}
