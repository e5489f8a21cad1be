// The reference page of `engram-ops`, from the definitions of its commands.
import type { Command } from 'commander';
import { createProgram } from '../../ops/commands/program.ts';
import type { GeneratedFile } from './generated-file.ts';

const introduction = `---
title: The engram-ops command
description: Every command and option of the operator's tool.
keywords: [engram-ops reference, operator CLI]
tableOfContents: { maxHeadingLevel: 2 }
---

<!-- This page is written by \`npm run reference\` from the commands in ops/commands/. -->

\`engram-ops\` is the tool that the runbooks use. It runs on [the operator host](/operations/distributed-deployment/operator-host/), and reaches the nodes over HTTP and \`ssh\`. Add \`--help\` to any command to see examples.

A command that changes something first checks that this is safe. If it is not, the command changes nothing, and prints a line that begins with \`refused:\`, followed by a hint. Where a command has \`--dry-run\`, that makes the same checks, and only says what it would do.

Planned work sets a *maintenance mark* on the nodes, with who is working and why, and other commands refuse to touch a marked node. To work under a mark, pass its reason to \`--during\`.

| exit code | meaning |
| --- | --- |
| 0 | It is done, or the check has passed |
| 1 | The check has failed, or the command has refused |
| 2 | The command line is wrong |
| 3 | It could not find out, for example because no node answers |

Most commands also take \`--json\`, and \`--nodes\` to name the nodes of another cluster than that of your settings. \`--cluster\` chooses among [test clusters](/guides/test-cluster/). These three options are not repeated below.
`;

const commonOptions = ['--json', '--nodes', '--cluster'];

export function opsCliPage(): GeneratedFile {
  const groups = createProgram(() => {}).commands.toSorted((left, right) =>
    left.name().localeCompare(right.name(), 'en'),
  );
  const sections = groups.map((group) =>
    [`## ${group.name()}\n`, ...describeCommand(group, 'engram-ops')].join('\n'),
  );
  return { path: 'content/reference/engram-ops.md', text: [introduction, ...sections].join('\n') };
}

function describeCommand(command: Command, parent: string): readonly string[] {
  const name = `${parent} ${command.name()}`;
  const words = command.registeredArguments.map((argument) => {
    const word = `${argument.name().toUpperCase()}${argument.variadic ? '…' : ''}`;
    return argument.required ? word : `[${word}]`;
  });
  const options = command.options
    .filter(({ long, hidden }) => !hidden && !commonOptions.includes(long ?? ''))
    .map(({ flags, description, defaultValue }) => {
      const fallback = typeof defaultValue === 'string' ? `; default: \`${defaultValue}\`` : '';
      return `- \`${flags}\`: ${escapeHtml(description)}${fallback}\n`;
    });
  return [
    `**\`${[name, ...words].join(' ')}\`**: ${escapeHtml(command.description())}\n`,
    ...(options.length > 0 ? [options.join('')] : []),
    ...command.commands.flatMap((child) => describeCommand(child, name)),
  ];
}

function escapeHtml(text: string): string {
  return text.replaceAll('<', '&lt;').replaceAll('\n', ' ');
}
