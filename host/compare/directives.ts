// What systemd's directives can do to a service, by family, and the errors with which each family shows.
import { ties } from '../model/change.ts';

export type Family = {
  readonly names: RegExp;
  readonly tie: number;
  readonly error?: RegExp;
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
  { names: /^LimitNOFILE/, tie: likely, ample: 1_025, error: /EMFILE|open files/i },
  {
    names: /^(?:TasksMax|LimitNPROC)/,
    tie: likely,
    ample: 128,
    isLive: true,
    error: /EAGAIN|thread|fork|temporarily/i,
  },
  {
    names: /^Memory(?:Max|High|Limit)/,
    tie: likely,
    ample: 2 ** 30,
    isLive: true,
    isOne: true,
    error: noMemory,
  },
  { names: /^Limit(?:AS|DATA)/, tie: likely, ample: 2 ** 36, error: noMemory },
  { names: /^LimitSTACK/, tie: likely, ample: 2 ** 22, error: /SEGV|stack/ },
  {
    names: /^Limit(?:FSIZE|CPU)/,
    tie: likely,
    ample: 2 ** 33,
    error: /EFBIG|too large|XFSZ|XCPU/i,
  },
  { names: /^CPUQuota/, tie: likely, ample: 100, isLive: true, isOne: true },
  { names: /^(?:IO\w+Max|AllowedCPUs)/, tie: applied, isLive: true, isOne: true },
  { names: /^(?:CPUAffinity|CPUScheduling|Slice)/, tie: applied, error: /status=21[45]/ },
  { names: /^Watchdog/, tie: likely, isOne: true, error: /watchdog/i },
  { names: /^RuntimeMax/, tie: likely, isLive: true, error: /time limit/i },
  {
    names: /^(?:Type|PIDFile|NotifyAccess)$/,
    tie: likely,
    isOne: true,
    error: /start.* timed out|'protocol'/,
  },
  { names: /^Timeout(?:Start)?Sec/, tie: applied, ample: 30, error: /start.* timed out/ },
  { names: /^(?:Restart$|RestartPrevent|SuccessExit|StartLimit)/, tie: possible },
  { names: /^ExecStart$/, tie: likely, error: /status=(?:2|203)\/|more than one ExecStart/ },
  {
    names: /^Exec(?:Start|Condition)/,
    tie: applied,
    error: /control process|start-p|exec-condition/i,
  },
  { names: /^(?:Condition|Assert)/, tie: applied, error: /condition|assert/i },
  {
    names: /^(?:Requi|BindsTo|PartOf|Conflicts|StopWhen)/,
    tie: applied,
    isLive: true,
    error: /dependency/i,
  },
  { names: /^EnvironmentFile/, tie: applied, error: /environment file/i },
  { names: /^\w+Directory/, tie: applied, error: /status=(?:200|23[3-9]|24[01])/ },
  { names: /^Standard/, tie: remote, error: /status=(?:20[89]|222)/ },
  { names: /^(?:LoadCred|SetCred|UMask)/, tie: possible, confines: true, error: /status=243/ },
  {
    names: /^(?:User|Group|DynamicUser)$/,
    tie: likely,
    confines: true,
    isOne: true,
    error: /status=21[67]|EACCES|permission/i,
  },
  { names: /^SupplementaryGroups/, tie: possible, confines: true, error: /status=216/ },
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
  },
  { names: /^MemoryDeny/, tie: possible, confines: true, error: /status=(?:5|11)\/|mprotect/ },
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
