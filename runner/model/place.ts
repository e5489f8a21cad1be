/** Where a change acts: by name, each setting with which a known client chooses its system. It has no credential. */
export type Place = Readonly<Record<string, string>>;

/** Returns a phrase such as `AWS_PROFILE=staging, AWS_REGION=eu-west-1`. */
export function describePlace(place: Place): string {
  const settings = Object.entries(place).map(([name, value]) => `${name}=${value}`);
  return settings.length === 0 ? 'the defaults of its programs' : settings.join(', ');
}

/** Colleagues name their contexts differently, so a place has what the current one stands for. */
export const kubeServer = 'Kubernetes server';
export const kubeNamespace = 'Kubernetes namespace';

/** The variables with which known clients choose their system. One that may be a credential does not belong here. */
export const placeVariables: readonly string[] = [
  'ANSIBLE_INVENTORY',
  'ARM_SUBSCRIPTION_ID',
  'AWS_DEFAULT_PROFILE',
  'AWS_DEFAULT_REGION',
  'AWS_ENDPOINT_URL',
  'AWS_PROFILE',
  'AWS_REGION',
  'AZURE_DEFAULTS_GROUP',
  'AZURE_SUBSCRIPTION_ID',
  'CLOUDSDK_ACTIVE_CONFIG_NAME',
  'CLOUDSDK_COMPUTE_REGION',
  'CLOUDSDK_COMPUTE_ZONE',
  'CLOUDSDK_CORE_PROJECT',
  'CONSUL_HTTP_ADDR',
  'CONSUL_NAMESPACE',
  'CONTAINER_CONNECTION',
  'CONTAINER_HOST',
  'DOCKER_CONTEXT',
  'DOCKER_HOST',
  'ETCDCTL_ENDPOINTS',
  'GOOGLE_CLOUD_PROJECT',
  'HELM_KUBEAPISERVER',
  'HELM_KUBECONTEXT',
  'HELM_NAMESPACE',
  'MYSQL_HOST',
  'MYSQL_TCP_PORT',
  'MYSQL_UNIX_PORT',
  'NOMAD_ADDR',
  'NOMAD_NAMESPACE',
  'NOMAD_REGION',
  'OS_CLOUD',
  'OS_PROJECT_NAME',
  'OS_REGION_NAME',
  'PGCLUSTER',
  'PGDATABASE',
  'PGHOST',
  'PGHOSTADDR',
  'PGPORT',
  'PGSERVICE',
  'TF_WORKSPACE',
  'VAULT_ADDR',
  'VAULT_NAMESPACE',
];

/** The variables that decide a place, and the one that says where the contexts of Kubernetes are. */
export const clientVariables: readonly string[] = [...placeVariables, 'KUBECONFIG'];

/** Returns the names of the settings that have other values, or that only one of the places has. */
export function listOtherSettings(one: Place, other: Place): readonly string[] {
  return Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);
}
