// The subcommands of cloud tools that change nothing, print no credential, and end by themselves. Each is named in full,
// because no pattern is safe: `aws ecr get-login-password` and `aws ec2 describe-vpn-connections` print secrets, and
// `aws lambda list-functions` prints the environment of each function.
import type { ShellWord } from '../shell/word.ts';

interface CloudTool {
  readonly subcommands: readonly string[];
  /** Matches the options that only choose what to show. Others may log requests, read a file or name another server. */
  readonly option: RegExp;
  /** Matches the options that may stand before the subcommand, each with a value. */
  readonly leading?: RegExp;
}

const aws: CloudTool = {
  subcommands: [
    'acm describe-certificate',
    'acm list-certificates',
    'autoscaling describe-auto-scaling-groups',
    'autoscaling describe-scaling-activities',
    'cloudwatch describe-alarms',
    'cloudwatch get-metric-statistics',
    'dynamodb describe-table',
    'dynamodb list-tables',
    'ec2 describe-instance-status',
    'ec2 describe-instances',
    'ec2 describe-nat-gateways',
    'ec2 describe-network-interfaces',
    'ec2 describe-route-tables',
    'ec2 describe-security-groups',
    'ec2 describe-snapshots',
    'ec2 describe-subnets',
    'ec2 describe-volumes',
    'ec2 describe-vpcs',
    'ecr describe-images',
    'ecr describe-repositories',
    'ecs describe-clusters',
    'ecs describe-services',
    'ecs list-clusters',
    'ecs list-services',
    'ecs list-tasks',
    'eks describe-cluster',
    'eks describe-nodegroup',
    'eks list-addons',
    'eks list-clusters',
    'eks list-nodegroups',
    'elasticache describe-cache-clusters',
    'elasticache describe-replication-groups',
    'elbv2 describe-load-balancers',
    'elbv2 describe-target-groups',
    'elbv2 describe-target-health',
    'logs describe-log-groups',
    'rds describe-db-clusters',
    'rds describe-db-instances',
    'rds describe-db-snapshots',
    'rds describe-events',
    'route53 list-hosted-zones',
    'route53 list-resource-record-sets',
    's3 ls',
    's3api list-buckets',
    'sqs get-queue-attributes',
    'sqs list-queues',
    'sts get-caller-identity',
  ],
  option:
    /^--(?:(?:[a-z0-9]+-)*(?:names?|ids?|identifier|arns?)|clusters?|dimensions|duration|end-time|filters?|human-readable|max-items|namespace|no-cli-pager|no-paginate|output|period|profile|query|queue-url|recursive|region|services|source-type|start-time|state-value|statistics|summarize)$/,
  leading: /^--(?:output|profile|region)$/,
};

/** Only their tables are plain, so `--format` is missing: as JSON, an instance shows its metadata. */
const gcloud: CloudTool = {
  subcommands: [
    'compute backend-services get-health',
    'compute disks list',
    'compute instance-groups list',
    'compute instances list',
    'compute snapshots list',
    'config get-value project',
    'container clusters list',
    'container node-pools list',
    'container operations list',
    'projects list',
    'run revisions list',
    'run services list',
    'sql backups list',
    'sql instances list',
    'sql operations list',
  ],
  option:
    /^--(?:cluster|filter|global|instance|limit|location|project|regions?|service|sort-by|zones?)$/,
  leading: /^--project$/,
};

const az: CloudTool = {
  subcommands: [
    'account list',
    'account show',
    'aks list',
    'aks nodepool list',
    'aks nodepool show',
    'aks show',
    'disk list',
    'group list',
    'group show',
    'resource list',
    'sql db list',
    'sql db show',
    'vm get-instance-view',
    'vm list',
    'vm show',
  ],
  option:
    /^(?:-[dgno]|--(?:cluster-name|ids|name|output|query|resource-group|server|show-details|subscription))$/,
};

/** `status` is missing, because the notes of a chart may show its password. */
const helm: CloudTool = {
  subcommands: ['history', 'list', 'ls', 'version'],
  option: /^(?:-[Aano]|--(?:all|all-namespaces|failed|kube-context|max|namespace|output|pending))$/,
  leading: /^(?:-n|--kube-context|--namespace)$/,
};

export const cloudTools: ReadonlyMap<string, CloudTool> = new Map(
  Object.entries({ aws, az, gcloud, helm }),
);

/** Matches a value that the tool replaces with the content of a local file. */
const fromFile = /fileb?:\/\/|(?:^|=)@/;

export function isCloudRead(name: string, args: readonly ShellWord[]): boolean {
  const tool = cloudTools.get(name);
  const texts = args.map(({ text }) => text);
  if (tool === undefined || texts.some((text) => fromFile.test(text))) return false;
  const options = texts.filter((text) => text.startsWith('-'));
  if (!options.every((text) => tool.option.test(text.replace(/=.*/s, '')))) return false;
  const words = skipLeadingOptions(texts, tool);
  return tool.subcommands.some((subcommand) =>
    subcommand.split(' ').every((word, index) => words[index] === word),
  );
}

function skipLeadingOptions(texts: readonly string[], tool: CloudTool): readonly string[] {
  const [option = '', value] = (texts[0] ?? '').split('=');
  if (tool.leading?.test(option) !== true) return texts;
  return skipLeadingOptions(texts.slice(value === undefined ? 2 : 1), tool);
}
