// Turns the output of `systemctl show` into the settings that systemd has loaded for each unit. Pure.
import { fingerprint } from './file-reader.ts';
import type { Objects } from './files.ts';

/** The properties that limit, confine or restart a unit. The others are mostly counters and times. */
const settings = [
  /^Limit|^TasksMax$|^Memory(?:Min|Low|High|Max|SwapMax|DenyWriteExecute)$/,
  /^CPU(?:Weight|Quota\w+|Affinity|Scheduling\w+)$|^Allowed|^Nice$|^OOM/,
  /^IO(?:Weight|Scheduling\w+|\w+Max)$/,
  /^(?:Protect|Private|Restrict|SystemCall|Device|IPAddress)|Capabilit|^NoNewPrivileges$/,
  /^(?:ReadWrite|ReadOnly|Inaccessible|NoExec|Bind|BindReadOnly)Paths$/,
  /^(?:User|Group|UMask|Slice|Environment|EnvironmentFiles)$/,
  /^(?:Restart|RestartUSec|RuntimeMaxUSec|Timeout(?:Start|Stop)USec|KillMode)$/,
];

/** The output has one paragraph for each unit, with lines such as `Id=cron.service` and `MemoryMax=infinity`. */
export function parseLoadedSettings(output: string): Objects {
  const objects: Objects = {};
  for (const paragraph of output.split('\n\n')) {
    const unit = /^Id=(.+)$/m.exec(paragraph)?.[1];
    if (unit !== undefined) objects[`loaded:${unit}`] = paragraph.split('\n').flatMap(readSetting);
  }
  return objects;
}

function readSetting(line: string): readonly string[] {
  const [name = ''] = line.split('=', 1);
  if (!settings.some((pattern) => pattern.test(name))) return [];
  // systemd prints some lists in the order of a hash table, which changes with every reload.
  const value = line
    .slice(name.length + 1)
    .split(' ')
    .sort()
    .join(' ');
  const mayBeSecret = name === 'Environment' && value !== '';
  return [`${name}=${mayBeSecret ? `(withheld ${fingerprint(value)})` : value}`];
}
