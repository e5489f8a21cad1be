// `ssh`: one command on a node's host.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function sshCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('ssh')
    .description(
      "Run a command on a node's host. Each argument stays one word, the login's greeting is dropped, and `sudo engram` works even if sudo's own PATH lacks the program. The exit code is the command's, or 255 if the login fails.",
    )
    .argument('<node>', 'a host name, or a `Host` alias in ~/.ssh/config')
    .argument('<command...>', 'the program and its arguments')
    .passThroughOptions()
    .examples('ssh node-2 systemctl is-active engram', 'ssh node-2 sudo ls "/mnt/old backups"')
    .action(async (node, words) => exit(await (await import('./action.ts')).runSsh(node, words)));
}
