// Tells from a command whether it matters on which host it runs.
import { cloudTools } from '../../page/check/changes/cloud-reads.ts';
import { readCommands, type ShellCommand } from '../../page/check/shell/commands.ts';
import { programOf, readOptions } from '../../page/check/shell/program.ts';

/** The programs that name their target, or need none. Any other may read or change the host that it runs on. */
const portable = new Set([
  ...['echo', 'export', 'kubectl', 'oc', 'printf', 'scp', 'ssh'],
  ...cloudTools.keys(),
]);

/** Matches a file that describes the host, such as `/proc/mdstat`. */
const hostFile = /^\/(?:proc|sys|var\/log)\//;

/** Matches `-h db-1`, but neither the local host nor the folder of a socket. */
const namesServer = / (?:-h|--host) (?!localhost\b|127\.|::1|\/)/;

function nameOf(command: ShellCommand): string {
  return programOf(command)?.name ?? '';
}

export function worksFromAnyHost(code: string): boolean {
  return readCommands(code).every((command) => {
    const { words, isPipedFrom, redirections } = command;
    if (words.length === 0 || portable.has(nameOf(command))) return true;
    if (nameOf(command) === 'psql')
      return namesServer.test(words.map(({ text }) => text).join(' '));
    const isFilter = isPipedFrom || redirections.some(({ body }) => body !== undefined);
    return isFilter && !words.some(({ text }) => hostFile.test(text));
  });
}

/** Matches `kubectl exec -it db-0 -- bash`, `oc debug node/a`, `oc rsh db-0`, `chroot /host` and `su - db`. */
const otherShell =
  /^(?:sudo )?(?:chroot \S+\s*$|su(?: -)?(?: \w+)?\s*$|(?:oc|kubectl) (?:.* )?debug (?!.*(?: -- |\\$))|(?:oc|kubectl) (?:.* )?rsh (?:-\w \S+ )*(?:\S+|\$\(.*\))\s*$|(?:oc|kubectl|docker|podman) (?:.* )?(?:exec|debug) .* (?:\/bin\/)?(?:ba)?sh\s*$)/m;

/** Whether a person who types this is in another shell afterward. */
export function entersShell(code: string): boolean {
  const isLogin = (command: ShellCommand): boolean =>
    nameOf(command) === 'ssh' &&
    !command.isPipedFrom &&
    command.redirections.length === 0 &&
    readOptions(programOf(command)?.args ?? [], 'bcDEeFIiJLlmOopQRSWw').operands.length === 1;
  return otherShell.test(code) || readCommands(code).some(isLogin);
}

export function leavesShell(code: string): boolean {
  return /^(?:exit|logout)\s*$/m.test(code);
}
