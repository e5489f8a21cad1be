// What systemd's directives can do to a service, by family, and the errors and exit statuses with which each shows.
import { ties } from './change.ts';

/** `cpus` as a share of one; memory and sizes in bytes. */
export type Limit = 'openFiles' | 'memory' | 'addressSpace' | 'fileSize' | 'tasks' | 'cpus';

/** One directive that is to blame for a failure, with no need to know that it has changed. */
type Suspect = {
  readonly name: string;
  /** In the result and the exit status that systemd reports, such as `exit-code status=200/CHDIR`; see systemd.exec(5). */
  readonly exit: RegExp;
  /** The values that can cause it. Default: any. */
  readonly wrong?: RegExp;
  /** A value that cannot. A directive that confines the service has none. */
  readonly right?: string;
  /** It makes systemd wait for a sign from the process, so it is wrong only for a service that gives none. */
  readonly awaitsNotification?: true;
};

export type Family = {
  readonly names: RegExp;
  readonly tie: number;
  /** An error that speaks for a change of the family. */
  readonly error?: RegExp;
  /** A result, a status or an error that shows that the service has hit the limit, if that is low. */
  readonly exceeded?: RegExp;
  readonly suspects?: readonly Suspect[];
  /** A limit above this seldom hurts. */
  readonly ample?: number;
  /** Taking it back widens what the service may do. */
  readonly confines?: true;
  /** It applies without a restart. */
  readonly isLive?: true;
  /** Its directives only make sense together. */
  readonly isOne?: true;
};

const { none, remote, possible, applied, likely } = ties;
const noMemory = /\boom|out of memory|ENOMEM|allocat|status=9\b/i;
export const deniedError = /EACCES|EPERM|permission|not permitted|status=20[03]/i;

const families: readonly Family[] = [
  {
    names: /^(?:Description|Documentation|Syslog|Log(?!sDir)|X-|WantedBy|LimitCORE|\w+Accounting)/,
    tie: none,
  },
  {
    names: /^LimitNOFILE/,
    tie: likely,
    ample: 1_025,
    error: /EMFILE|open files/i,
    exceeded: /EMFILE|too many open/i,
  },
  {
    names: /^(?:TasksMax|LimitNPROC)/,
    tie: likely,
    ample: 128,
    isLive: true,
    error: /EAGAIN|thread|fork|temporarily/i,
    exceeded: /EAGAIN|thread|fork/,
  },
  {
    names: /^Memory(?:Max|High|Limit)/,
    tie: likely,
    ample: 2 ** 30,
    isLive: true,
    isOne: true,
    error: noMemory,
    exceeded: /^oom-kill/,
  },
  {
    names: /^Limit(?:AS|DATA)/,
    tie: likely,
    ample: 2 ** 36,
    error: noMemory,
    exceeded: /out of memory|OOM|ENOMEM|bad_alloc/,
  },
  { names: /^LimitSTACK/, tie: likely, ample: 2 ** 22, error: /SEGV|stack/ },
  {
    names: /^Limit(?:FSIZE|CPU)/,
    tie: likely,
    ample: 2 ** 33,
    error: /EFBIG|too large|XFSZ|XCPU/i,
    exceeded: /EFBIG|XFSZ|too large/i,
  },
  { names: /^CPUQuota/, tie: likely, ample: 100, isLive: true, isOne: true },
  { names: /^(?:IO\w+Max|AllowedCPUs)/, tie: applied, isLive: true, isOne: true },
  { names: /^(?:CPUAffinity|CPUScheduling|Slice)/, tie: applied, error: /status=21[45]/ },
  {
    names: /^Watchdog/,
    tie: likely,
    isOne: true,
    error: /watchdog/i,
    suspects: [
      {
        name: 'WatchdogSec',
        exit: /^watchdog/,
        wrong: /[1-9]/,
        right: '0',
        awaitsNotification: true,
      },
    ],
  },
  {
    names: /^(?:Type|PIDFile|NotifyAccess)$/,
    tie: likely,
    isOne: true,
    error: /start.* timed out|'protocol'/,
    suspects: [
      {
        name: 'Type',
        exit: /^(timeout|protocol)/,
        wrong: /notify|forking|dbus|oneshot/,
        right: 'exec',
        awaitsNotification: true,
      },
    ],
  },
  {
    names: /^RuntimeMax/,
    tie: likely,
    isLive: true,
    error: /time limit/i,
    suspects: [{ name: 'RuntimeMaxSec', exit: /^timeout/, wrong: /\d/, right: 'infinity' }],
  },
  { names: /^Timeout(?:Start)?Sec/, tie: applied, ample: 30, error: /start.* timed out/ },
  { names: /^(?:Restart$|RestartPrevent|SuccessExit|StartLimit)/, tie: possible },
  { names: /^ExecStart$/, tie: likely, error: /status=(?:2|203)\/|more than one ExecStart/ },
  {
    names: /^Exec(?:Start|Condition)/,
    tie: applied,
    error: /control process|start-p|exec-condition/i,
    // The main process has no status, so it was never started.
    suspects: [{ name: 'ExecStartPre', exit: /^exit-code exit-code$/ }],
  },
  { names: /^(?:Condition|Assert)/, tie: applied, error: /condition|assert/i },
  {
    names: /^(?:Requi|BindsTo|PartOf|Conflicts|StopWhen)/,
    tie: applied,
    isLive: true,
    error: /dependency/i,
  },
  {
    names: /^EnvironmentFile/,
    tie: applied,
    error: /environment file/i,
    suspects: [{ name: 'EnvironmentFile', exit: /^resources/ }],
  },
  {
    names: /^\w+Directory/,
    tie: applied,
    error: /status=(?:200|23[3-9]|24[01])/,
    suspects: [{ name: 'WorkingDirectory', exit: /200\/CHDIR/, wrong: /./, right: '/' }],
  },
  {
    names: /^Standard/,
    tie: remote,
    error: /status=(?:20[89]|222)/,
    suspects: [
      { name: 'StandardOutput', exit: /209\/STDOUT/, wrong: /./, right: 'null' },
      { name: 'StandardError', exit: /222\/STDERR/, wrong: /./, right: 'journal' },
    ],
  },
  { names: /^(?:LoadCred|SetCred|UMask)/, tie: possible, confines: true, error: /status=243/ },
  {
    names: /^SupplementaryGroups/,
    tie: possible,
    confines: true,
    error: /status=216/,
    suspects: [{ name: 'SupplementaryGroups', exit: /216\/GROUP/ }],
  },
  {
    names: /^(?:User|Group|DynamicUser)$/,
    tie: likely,
    confines: true,
    isOne: true,
    error: /status=21[67]|EACCES|permission/i,
    suspects: [
      { name: 'Group', exit: /216\/GROUP/ },
      { name: 'User', exit: /217\/USER/ },
    ],
  },
  { names: /^IPAddress/, tie: likely, confines: true, isLive: true, isOne: true },
  {
    names: /^(?:PrivateNetwork|NetworkNamespace|RestrictAddress|RestrictNetwork|SocketBind)/,
    tie: applied,
    confines: true,
    error:
      /EAFNOSUPPORT|ENETUNREACH|EADDRNOTAVAIL|family|error 97|(?:bind|listen).*(?:EPERM|permitted)/i,
  },
  {
    names: /^SystemCall(?:Filter|Error)/,
    tie: possible,
    confines: true,
    isOne: true,
    error: /status=31|ENOSYS/,
    suspects: [{ name: 'SystemCallFilter', exit: /31\/SYS/ }],
  },
  {
    names: /^MemoryDeny/,
    tie: possible,
    confines: true,
    error: /status=(?:5|11)\/|mprotect/,
    suspects: [{ name: 'MemoryDenyWriteExecute', exit: /5\/TRAP/ }],
  },
  { names: /^ProtectSystem/, tie: possible, confines: true, error: /EROFS|read-only file/i },
  { names: /Paths$|^TemporaryFileSystem/, tie: remote, confines: true },
  {
    names:
      /^(?:Protect|Private|Restrict|NoNew|Capability|Ambient|Lock|Device|Proc|SystemCall|AppArmor|SELinux|Secure|Remove|Keyring)/,
    tie: remote,
    confines: true,
  },
];

export function findFamily(directive: string): Family {
  return families.find(({ names }) => names.test(directive)) ?? { names: /^$/, tie: remote };
}

/** Returns the directives that can end a service in this way, the likeliest first. */
export function listSuspects(resultAndStatus: string): readonly Suspect[] {
  return families
    .flatMap(({ suspects = [] }) => suspects)
    .filter(({ exit }) => exit.test(resultAndStatus));
}

/** No value is no limit. */
export function parseLimit(value = ''): number {
  const [, digits, unit = ''] = /^([\d.]+)\s*([KMGT]|ms|m|h)?/.exec(value) ?? [];
  const factors: Readonly<Record<string, number>> = {
    K: 2 ** 10,
    M: 2 ** 20,
    G: 2 ** 30,
    T: 2 ** 40,
    ms: 0.001,
    m: 60,
    h: 3_600,
  };
  return digits === undefined ? Infinity : Number(digits) * (factors[unit] ?? 1);
}

/** Variables that the loader, common runtimes and the service itself read. */
export function isReadVariable(name: string, unit: string): boolean {
  const prefix = `${unit.replace(/\W.*/, '').toUpperCase()}_`;
  return (
    name.startsWith(prefix) ||
    /^(?:NODE_(?!ENV)|UV_|GO[A-Z]|JAVA_|PYTHON|LD_|OPENSSL_|PATH$|TMPDIR$)|(?:PROXY|OPTS|OPTIONS|ARGS)$/i.test(
      name,
    )
  );
}
