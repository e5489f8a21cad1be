// What machines need from their caller's environment, and `sudo` does not always provide.

/** PATH with the folders of administrators, which that of a user on Debian lacks. */
export function systemPath(): string {
  const folders = (process.env['PATH'] || '/usr/bin:/bin').split(':');
  return [...new Set([...folders, '/usr/sbin', '/sbin'])].join(':');
}

/** For this process and its children: the files of a machine must not depend on the caller's mask. */
export function useSystemDefaults(): void {
  process.umask(0o022);
  process.env['PATH'] = systemPath();
}
