// Tools whose first operands say what they do. Lists are separated by `|`, and each entry is a regular expression.

export interface VerbTool {
  /** Names of the program. */
  readonly names: string;
  readonly mutating: string;
  readonly destructive?: string;
  /** Arguments with which it changes nothing. */
  readonly unless?: string;
  /** First operands below which it changes at most its own settings, as in `gcloud config set`. */
  readonly localGroups?: string;
  /** The verb may be any operand, as in `gcloud compute instances delete`. */
  readonly isAnywhere?: true;
  readonly ignoresCase?: true;
}

const containerVerbs =
  'rm|rmi|run|create|start|stop|restart|kill|pause|unpause|update|rename|push|pull|tag|load|import|commit|up|down|scale|prune|remove';
const packageVerbs =
  'install|reinstall|remove|erase|purge|autoremove|upgrade|dist-upgrade|full-upgrade|downgrade|uninstall|clean';
const cloudVerbs =
  'create|update|set|add|remove|start|stop|restart|reset|resize|scale|deploy(?! \\S+ (?:list|describe))|patch|import|restore|failover|promote|upgrade|enable|disable|attach|detach|deallocate|reimage|redeploy|swap|suspend|resume|rollback|rm|mv|(?:add|remove|set|update|attach|detach|delete|restore|promote)-[\\w-]+';

/** Terragrunt hands a command on, as in `run --all apply`. The value of an option may stand between them. */
const handedOn = '(?:(?:run-all|run|stack run) (?:\\S+ )?)?';

export const verbTools: readonly VerbTool[] = [
  {
    names: 'systemctl',
    mutating:
      'start|stop|restart|reload|try-restart|reload-or-restart|try-reload-or-restart|condrestart|force-reload|kill|enable|disable|reenable|mask|unmask|isolate|edit|revert|set-property|set-default|daemon-reload|daemon-reexec|reset-failed|reboot|poweroff|halt|kexec|suspend|hibernate|rescue|emergency|freeze|thaw|clean',
  },
  {
    names:
      'service|rc-service|invoke-rc\\.d|supervisorctl|sv|pg_ctl|pg_ctlcluster|apachectl|apache2ctl|pm2|monit|launchctl',
    mutating: 'start|stop|restart|reload|force-reload|graceful|promote|shutdown|load|unload',
    isAnywhere: true,
  },
  { names: 'nginx', mutating: 'reload|stop|quit|reopen' },
  {
    names: 'apt|apt-get|aptitude|dnf|yum|microdnf|zypper|apk|snap|brew',
    mutating: `${packageVerbs}|update|add|del|refresh|in|rm|up|patch`,
    unless: '-s|--simulate|--assumeno|--just-print|--list',
  },
  { names: 'apt-mark', mutating: 'hold|unhold' },
  {
    names: 'pip[\\d.]*|pipx|gem|npm|pnpm|yarn',
    mutating: 'install|i|ci|add|uninstall|update|publish',
  },
  { names: 'hostnamectl|timedatectl|localectl', mutating: 'set-[\\w-]+' },
  {
    names: 'ip',
    mutating: '\\w+ (?:add|del|delete|set|change|replace|append|flush)',
  },
  { names: 'tc', mutating: '\\w+ (?:add|del|delete|change|replace)' },
  { names: 'nft', mutating: 'add|create|insert|replace|delete|flush', unless: '-c|--check' },
  { names: 'ipset', mutating: 'add|del|create|destroy|flush|swap|restore' },
  {
    names: 'ufw',
    mutating: 'allow|deny|reject|limit|delete|insert|enable|disable|reload|reset|default',
  },
  { names: 'nmcli', mutating: '\\w+ (?:up|down|add|modify|delete|reload|disconnect)' },
  {
    names: 'zfs|zpool',
    mutating:
      'create|set|snapshot|rollback|rename|receive|recv|add|remove|attach|detach|replace|offline|online|export|scrub',
    destructive: 'destroy',
    unless: '-n\\w*',
  },
  {
    names: 'kubectl',
    mutating:
      'apply|create|replace|patch|edit|scale|autoscale|drain|cordon|uncordon|taint|label|annotate|expose|run|debug|set|rollout (?:restart|undo|pause|resume)|certificate (?:approve|deny)|adm (?:drain|cordon|uncordon|taint|policy(?! who-can| scc-\\S*review)|prune)|new-app|new-project|start-build',
    destructive: 'delete',
    unless: '--local|--list|view-last-applied',
  },
  {
    names: 'kubeadm',
    mutating: 'init|join|upgrade (?:apply|node)|certs renew',
    destructive: 'reset',
  },
  { names: 'helm', mutating: 'install|upgrade|rollback', destructive: 'uninstall|delete|del|un' },
  { names: 'helmfile', mutating: 'apply|sync', destructive: 'destroy|delete' },
  {
    names: 'argocd',
    mutating: 'app (?:sync|rollback|set|create|patch)',
    destructive: 'app delete',
  },
  {
    names: 'flux',
    mutating: 'reconcile|suspend|resume|create|install',
    destructive: 'delete|uninstall',
  },
  {
    names: '(?:docker|podman)(?:-compose)?|nerdctl|crictl',
    mutating: `(?:(?:container|image|network|volume|service|stack|node|system|builder|pod|secret|config|swarm) )?(?:${containerVerbs}|connect|disconnect|deploy|rollback|leave|join|init)`,
    destructive: 'volume (?:rm|remove|prune)',
  },
  {
    names: 'terraform|tofu|terragrunt',
    mutating: `${handedOn}(?:apply|import|taint|untaint|force-unlock|state (?:rm|mv|push)|workspace delete)`,
    destructive: `${handedOn}destroy`,
  },
  {
    names: 'pulumi',
    mutating: 'up|import|refresh',
    destructive: 'destroy',
    unless: '--preview-only',
  },
  { names: 'nomad', mutating: '(?:job |alloc |node )?(?:run|stop|restart|revert|scale|drain)' },
  {
    names: 'git',
    mutating:
      'push|commit|merge|rebase|reset|revert|cherry-pick|pull|clean|restore|checkout|switch|rm|stash(?! list| show)',
    unless: '-n|-[dfx]*n[dfx]*',
  },
  { names: 'gh', mutating: '\\w+ (?:create|merge|close|edit|delete|run|rerun|cancel|set|upload)' },
  {
    names: 'aws',
    mutating:
      '[\\w-]+ (?:create|delete|put|update|modify|start|stop|reboot|run|attach|detach|associate|disassociate|register|deregister|authorize|revoke|restore|failover|promote|enable|disable|set|add|remove|change|tag|untag|purge|send|rotate|reset|replace|release|cancel|execute|terminate|batch-write)-(?!query\\b)[\\w-]+|s3 (?:rm|mv|mb)|cloudformation deploy|lambda invoke|sns publish',
    destructive:
      'ec2 terminate-instances|s3 rb|[\\w-]+ delete-(?:db-instance|db-cluster|cluster|table|bucket|stack|volume|snapshot)',
    unless: '--generate-cli-skeleton',
  },
  {
    names: 'gcloud|az|doctl|eksctl|openstack|hcloud',
    mutating: cloudVerbs,
    destructive: 'delete|purge',
    localGroups: 'config|account|help',
    isAnywhere: true,
  },
  {
    names: 'gsutil|rclone|mc|s3cmd',
    mutating: 'rm|mv|mb|move|sync|rsync|delete',
    destructive: 'rb|purge',
  },
  {
    names: '(?:redis|valkey|keydb)-cli',
    mutating:
      '[hlm]?set(?:ex|nx)?|hmset|getset|getdel|[hx]?del|unlink|p?expire(?:at)?|persist|rename|h?(?:incr|decr)(?:by)?|append|[lr](?:push|pop)|[lx]trim|[szx]add|[lsz]rem|spop|publish|restore|migrate|config (?:set|rewrite|resetstat)|client (?:kill|pause)|acl (?:setuser|deluser)|script flush|shutdown|failover|replicaof|slaveof|bgsave|save|bgrewriteaof|cluster (?:failover|forget|meet|reset|replicate|setslot|addslots|delslots)|sentinel (?:failover|set|remove|reset)|reshard|rebalance|fix|add-node|del-node',
    destructive: 'flushall|flushdb',
    ignoresCase: true,
  },
  {
    names: 'etcdctl|etcdutl',
    mutating:
      'put|del|rm|set|txn|compact|compaction|defrag|move-leader|alarm disarm|snapshot restore|member (?:add|remove|update|promote)|lease (?:grant|revoke)|(?:user|role) (?:add|delete|passwd|grant\\S*|revoke\\S*)|auth (?:enable|disable)',
  },
  {
    names: 'consul',
    mutating:
      'kv (?:put|delete|import)|leave|force-leave|join|reload|services (?:register|deregister)|snapshot restore|config (?:write|delete)|operator raft remove-peer|acl \\S+ (?:create|update|delete)',
  },
  {
    names: 'vault|bao',
    mutating:
      'write|delete|patch|kv (?:put|patch|delete|undelete|rollback)|(?:token|lease) (?:revoke|create)|policy (?:write|delete)|(?:secrets|auth|audit) (?:enable|disable|tune|move)|operator (?:seal|unseal|init|rekey|rotate|step-down|raft (?:join|remove-peer|snapshot restore))',
    destructive: 'kv (?:destroy|metadata delete)',
    unless: '--?status(?:=true)?',
  },
  {
    names: 'nodetool',
    mutating:
      'drain|decommission|removenode|repair|cleanup|compact|scrub|flush|rebuild|move|upgradesstables|garbagecollect|snapshot|clearsnapshot|stopdaemon|stop|truncatehints|(?:enable|disable|set)\\w+',
    destructive: 'assassinate',
  },
  {
    names: 'rabbitmqctl',
    mutating: '(?:add|delete|set|clear|change|purge|stop|start|join|forget)_\\w+|stop|shutdown',
    destructive: 'reset|force_reset',
  },
  {
    names: 'patronictl',
    mutating: 'switchover|failover|restart|reload|reinit|pause|resume|edit-config|remove',
  },
  {
    names: 'mysqladmin',
    mutating: 'create|shutdown|kill|password|flush-\\w+',
    destructive: 'drop',
  },
  {
    names: 'ceph',
    mutating: 'osd (?:out|in|down|set|unset|reweight|rm|pool (?:set|create))',
    destructive: 'osd (?:purge|destroy|pool (?:delete|rm))',
  },
  { names: 'virsh', mutating: 'start|shutdown|reboot|reset|destroy|undefine|migrate' },
  { names: 'certbot', mutating: 'renew|certonly|run|revoke|delete' },
];
