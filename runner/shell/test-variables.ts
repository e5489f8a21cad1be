// The variables of the caller that a test gets: a fixed list, as in Bazel and tox, and those that its project names.
import { toolFolders } from './test-home.ts';

type Environment = Readonly<Record<string, string>>;

/** None of them leads to a system of the caller's. A `*` at the end stands for any text. */
const fixedNames = [
  // The host, the language and the terminal.
  ...['PATH', 'TMPDIR', 'USER', 'LOGNAME', 'TZ', 'LANG', 'LANGUAGE', 'LC_*'],
  ...['TERM', 'NO_COLOR', 'CI', 'SUDO_UID'],
  // Proxies.
  ...['http_proxy', 'https_proxy', 'all_proxy', 'no_proxy', 'NODE_USE_ENV_PROXY'],
  ...['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY', 'NO_PROXY'],
  // Certificate authorities.
  ...['SSL_CERT_FILE', 'SSL_CERT_DIR', 'NIX_SSL_CERT_FILE', 'NODE_EXTRA_CA_CERTS', 'PIP_CERT'],
  ...['CURL_CA_BUNDLE', 'REQUESTS_CA_BUNDLE', 'AWS_CA_BUNDLE', 'GIT_SSL_CAINFO'],
  // Version managers.
  ...Object.keys(toolFolders),
  ...['ASDF_DIR', 'JAVA_HOME', 'NODENV_VERSION', 'PYENV_VERSION', 'RBENV_VERSION'],
  // Caches, labs and the test cluster.
  ...['XDG_CACHE_HOME', 'RUNBOOK_CACHE', 'RUNBOOK_LAB_*', 'RUNBOOK_KUBE_*'],
];

export function selectTestVariables(caller: Environment, named: readonly string[]): Environment {
  const patterns = [...fixedNames, ...named];
  return Object.fromEntries(Object.entries(caller).filter(([name]) => isNamed(name, patterns)));
}

export function isNamed(name: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern,
  );
}
