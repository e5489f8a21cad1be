// The extension for VS Code: starts `runbook lsp` and runs steps in a terminal. All else is in the program itself.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as shlex from 'shlex';
import { commands, type ExtensionContext, window, workspace } from 'vscode';
import { LanguageClient } from 'vscode-languageclient/node';

export async function activate(context: ExtensionContext): Promise<void> {
  const program = findProgram();
  const client = new LanguageClient(
    'runbook',
    'Runbook',
    { command: program, args: ['lsp'] },
    { documentSelector: [{ scheme: 'file', language: 'markdown' }] },
  );
  context.subscriptions.push(
    client,
    // The program offers this above each step.
    commands.registerCommand('runbook.runStep', (file: string, step: string) => {
      const terminal = window.createTerminal('Runbook');
      terminal.show();
      terminal.sendText(shlex.join([program, 'run', file, '--step', step]));
    }),
  );
  await client.start();
}

function findProgram(): string {
  const configured = workspace.getConfiguration('runbook').get<string>('path');
  if (configured) return configured;
  const installed = (workspace.workspaceFolders ?? [])
    .map(({ uri }) => join(uri.fsPath, 'node_modules/.bin/runbook'))
    .find(existsSync);
  return installed ?? 'runbook';
}
