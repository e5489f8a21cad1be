// Programs that always change something, or do so with certain options.
import { type Call, optionValue } from '../shell/inner-commands.ts';
import { awsOptions } from '../shell/known-options.ts';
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
  {
    names: /^(?:terraform|tofu|terragrunt)$/,
    needs: /(?<= apply(?: .*)?) -destroy /,
    isDestructive: true,
  },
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
  { names: /^fsck(?:\..+)?$/, unless: / -\w*[nN]\w* / },
  { names: /^(?:e2fsck|xfs_repair)$/, unless: / -\w*n\w* / },
  { names: /^modprobe$/, unless: / (?:-\w*[ncD]\w*|--show\S*) / },
  { names: /^logrotate$/, unless: / (?:-\w*d\w*|--debug) / },
  { names: /^fdisk$/, unless: / (?:-u?[lx]u?|--list|--list-details) / },
  { names: /^sfdisk$/, unless: / (?:-[dFgJlns]|--(?:dump|json|list|list-free|no-act|show-\w+)) / },
  {
    // It executes all of its options in turn, so any that does not only show something counts.
    names: /^sgdisk$/,
    needs:
      / (?:-(?![DEfFLOpvV]*(?:i\d*)? )[a-zA-Z]|--(?!(?:display-alignment|end-of-largest|first-(?:aligned-)?in-largest|info|list-types|print|print-mbr|verify|version)[ =]))\S* /,
    unless: / (?:-P|--pretend) /,
  },
  {
    names: /^parted$/,
    needs: / (?:mklabel|mktable|mkpart|name|rescue|resizepart|rm|(?:disk_)?(?:set|toggle)|type) /,
  },
  { names: /^parted$/, unless: / (?:-l|--list|print|align-check) / },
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
  const line = ` ${listOwnWords(call).join(' ')} `;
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

/** Leaves out the global options of `aws`, which may stand between any two of its words. */
function listOwnWords(call: Call): readonly string[] {
  const texts = textsOf(call);
  if (call.name !== 'aws') return texts;
  const isGlobal = (text = ''): boolean => awsOptions.includes(text);
  return texts.filter((text, at) => !isGlobal(text.split('=')[0]) && !isGlobal(texts[at - 1]));
}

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
