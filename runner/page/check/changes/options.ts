// Programs that always change something, or do so with certain options.
import { optionValue } from '../shell/inner-commands.ts';
import { destructive, mutating, type Recogniser, textsOf } from './change.ts';

interface OptionTool {
  readonly names: RegExp;
  /** Matched against the arguments, each with a space before and after it. Absent: always. */
  readonly needs?: RegExp;
  readonly unless?: RegExp;
  readonly isDestructive?: true;
}

/** The first entry that fits counts. */
const tools: readonly OptionTool[] = [
  {
    names: /^(?:mkfs(?:\..+)?|mke2fs|mkswap|blkdiscard|lvremove|vgremove|pvremove|dropdb)$/,
    isDestructive: true,
  },
  {
    names: /^wipefs$/,
    needs: / (?:-\w*[ao]\w*|--all|--offset\S*) /,
    unless: / (?:-n|--no-act) /,
    isDestructive: true,
  },
  { names: /^(?:terraform|tofu)$/, needs: /(?<= apply(?: .*)?) -destroy /, isDestructive: true },
  { names: /^kafka-topics(?:\.sh)?$/, needs: / --delete /, isDestructive: true },
  { names: /^kafka-delete-records(?:\.sh)?$/, isDestructive: true },
  {
    names: /^kafka-[\w-]+(?:\.sh)?$/,
    needs: / --(?:create|alter|delete|delete-offsets|execute|add|remove|election-type) /,
  },
  { names: /^kafka-console-producer(?:\.sh)?$/ },
  { names: /^(?:reboot|shutdown|poweroff|halt|telinit|umount|swapoff|rmmod|insmod|ifup|ifdown)$/ },
  { names: /^(?:(?:user|group)(?:add|del|mod)|(?:add|del)(?:user|group)|chpasswd|gpasswd|chsh)$/ },
  {
    names:
      /^(?:lv(?:create|extend|reduce|resize)|vg(?:create|extend|reduce)|pv(?:create|move|resize)|resize2fs|xfs_growfs|growpart)$/,
  },
  {
    names:
      /^(?:createdb|createuser|dropuser|vacuumdb|reindexdb|pg_resetwal|pg_rewind|mongorestore|mongoimport|mysqlimport)$/,
  },
  {
    names:
      /^(?:ip6?tables-restore|setenforce|update-grub|update-ca-certificates|a2(?:en|dis)(?:site|mod))$/,
  },
  { names: /^pg_restore$/, unless: / (?:-l|--list) / },
  { names: /^(?:passwd|chage)$/, unless: /^ (?:-S|--status|--list) / },
  { names: /^init$/, needs: /^ [016] / },
  { names: /^(?:fsck(?:\..+)?|e2fsck|xfs_repair|modprobe|logrotate)$/, unless: / -\w*[nNd]\w* / },
  { names: /^(?:fdisk|sfdisk|parted|sgdisk)$/, unless: / (?:-l|-d|-p|--list|--dump|print) / },
  { names: /^mdadm$/, needs: / --(?:create|add|remove|fail|stop|grow|zero-superblock) / },
  { names: /^mount$/, needs: / (?:-a|\S*[/$]\S*) / },
  { names: /^swapon$/, needs: / (?:-a|[/$]\S*) / },
  { names: /^sysctl$/, needs: / (?:-w|-p|--system|--load\S*|[\w./-]+=\S*) / },
  { names: /^date$/, needs: / (?:-s|--set\S*) / },
  { names: /^crontab$/, unless: / -l / },
  { names: /^journalctl$/, needs: / --(?:vacuum-\S+|rotate) / },
  { names: /^dmesg$/, needs: / (?:-[cC]|--clear) / },
  { names: /^fuser$/, needs: / -\w*k\w* / },
  {
    names: /^ip6?tables(?:-nft|-legacy)?$/,
    needs:
      / (?:-[ADIRFXPNZ]|--(?:append|delete|insert|replace|flush|policy|new-chain|delete-chain)) /,
  },
  { names: /^nft$/, needs: / -f /, unless: / (?:-c|--check) / },
  {
    names: /^firewall-cmd$/,
    needs: / --(?:(?:add|remove|set|change|new|delete)-\S+|reload|complete-reload|panic-on) /,
  },
  { names: /^ifconfig$/, needs: / (?:up|down) / },
  { names: /^route$/, needs: / (?:add|del|delete) / },
  { names: /^dpkg$/, needs: / (?:-[irP]|--(?:install|remove|purge|configure)) / },
  { names: /^rpm$/, needs: /^ (?:-[iUeF][vh]*|--(?:install|upgrade|erase)) /, unless: / --test / },
  { names: /^pacman$/, needs: /^ -(?:S[yu]*|R\w*|U) / },
  { names: /^ansible-playbook$/, unless: / (?:-C|--check|--syntax-check|--list-\w+) / },
  {
    names: /^ansible$/,
    needs:
      / (?:-m|--module-name)[ =](?!(?:\S+\.)?(?:ping|setup|debug|stat|slurp|shell|command|raw|\w+_(?:facts|info)) )/,
    unless: / (?:-C|--check) /,
  },
  {
    names: /^aws$/,
    needs: / s3 (?:cp|sync) (?:-\S+ )*[^-]\S* (?:-\S+ )*s3:\/\/| s3 cp - s3:| s3 sync .*--delete /,
  },
  { names: /^(?:gsutil|gcloud)$/, needs: / cp (?:-\S+ )*[^-]\S* gs:\/\// },
  { names: /^(?:kubectl|oc|docker|podman)$/, needs: /^(?:(?! exec ).)* cp (?:-\S+ )*[^\s:]+ \S+:/ },
  { names: /^git$/, needs: / (?:branch|tag) (?:-[dD]|--delete) / },
  { names: /^consul$/, needs: / maint .*-(?:enable|disable) / },
];

export const optionChange: Recogniser = (call) => {
  const line = ` ${textsOf(call).join(' ')} `;
  const tool = tools.find(
    ({ names, needs, unless }) =>
      names.test(call.name) && (needs?.test(line) ?? true) && !unless?.test(line),
  );
  if (tool === undefined) return undefined;
  const option = tool.needs?.exec(line)?.[0].trim() ?? '';
  // Only words of the tool itself are repeated: other arguments may be secrets.
  const command = /^-[a-zA-Z-]+$/.test(option) ? `${call.name} ${option}` : call.name;
  return tool.isDestructive ? destructive(command) : mutating(command);
};

/** Signals to processes that the page has started itself change nothing of the system. */
export const signalChange: Recogniser = (call) => {
  const { name, args } = call;
  if (!/^(?:kill|pkill|killall)$/.test(name)) return undefined;
  const texts = textsOf(call);
  const option = name === 'kill' ? /^(?:-s|-n|--signal)$/ : /^(?:-s|--signal)$/;
  const named = optionValue(args, option)?.text;
  const signal = (named ?? texts.find((text) => /^-(?:\d+|[A-Z]{3,})$/.test(text)) ?? '')
    .replace(/^-?(?:SIG)?/i, '')
    .toUpperCase();
  if (signal === '0' || texts.some((text) => /^(?:-l|-L|--list)$/.test(text))) return undefined;
  const targets = texts.filter((text) => text !== named && !/^-(?!\$)/.test(text));
  const isOwn = (text: string): boolean =>
    /^(?:%.*|-?\$\{?(?:[!$]|BASHPID)\}?|\$\(jobs\b.*)$/.test(text);
  if (targets.length > 0 && targets.every(isOwn)) return undefined;
  return signal === '9' || signal === 'KILL' ? destructive(`${name} -9`) : mutating(name);
};
