// The tools of the server, and their arguments.
import type { McpServer } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { isHostTrouble, isUserError } from '../../errors.ts';
import { dataOf, describeAnswer, describeNext, type ToolResult } from './answers.ts';
import type { Catalog } from './catalog.ts';
import { describeStep } from './next-step.ts';
import type { PageSessions } from './page-sessions.ts';
import { withProgress } from './progress.ts';

export interface ToolParts {
  readonly catalog: Catalog;
  readonly sessions: PageSessions;
}

const values = z.record(z.string(), z.string());
const page = z.string().describe('Path of the page, as returned by `find_runbooks`.');
const run = z.string().describe('ID of the run, as returned by `start_runbook`.');
const step = z.string().describe('Name of the next step.');

export function addTools(server: McpServer, parts: ToolParts): void {
  addReading(server, parts);
  addStarting(server, parts);
  addRunning(server, parts);
  addEnding(server, parts);
}

function addReading(server: McpServer, { catalog }: ToolParts): void {
  const readOnly = { readOnlyHint: true, openWorldHint: false };
  server.registerTool(
    'find_runbooks',
    {
      title: 'Find runbooks',
      description: 'Find the runbook for an alert, or runbooks that contain some words.',
      inputSchema: z.object({
        alert: z.string().optional().describe('Name of the alert, such as `NodeDown`.'),
        words: z.string().optional().describe('The problem, in a few words.'),
      }),
      annotations: readOnly,
    },
    ({ alert, words }) =>
      answer(async () => {
        const pages = await catalog.find({
          ...(alert !== undefined && { alert }),
          ...(words !== undefined && { words }),
        });
        const none = 'No matching runbook found. Try other words.';
        return [pages.length === 0 ? none : JSON.stringify(pages, null, 2), { pages }];
      }),
  );
  server.registerTool(
    'read_runbook',
    {
      title: 'Read a runbook',
      description: 'Return the text of a page, in Markdown.',
      inputSchema: z.object({ page }),
      annotations: readOnly,
    },
    (given) =>
      answer(async () => {
        const { text } = await catalog.open(given.page);
        return [text, { page: given.page, text }];
      }),
  );
}

function addStarting(server: McpServer, { catalog, sessions }: ToolParts): void {
  server.registerTool(
    'start_runbook',
    {
      title: 'Start a runbook',
      description:
        'Start a run of a page and list the steps of its main path. A step with `rows` decides by its output what comes next. Nothing runs yet. Values come from the labels of the alert, or are given by name.',
      inputSchema: z.object({
        page,
        parameters: values.optional().describe('Parameters of the page by name.'),
        labels: values.optional().describe('Labels of the alert.'),
        rollback: z
          .boolean()
          .optional()
          .describe(
            'Run the section Rollback instead of the steps, to undo them. Only if a person has asked for it.',
          ),
      }),
    },
    ({ page: path, parameters = {}, labels = {}, rollback = false }) =>
      answer(async () => {
        const { id, session } = await sessions.start(await catalog.open(path), {
          parameters,
          labels,
          rollback,
        });
        const steps = session.led.live.steps.map((each) => describeStep(each, session.plan));
        const ahead = dataOf(await session.ahead());
        const warnings = session.warnings.length > 0 && { warnings: session.warnings };
        const data = { run: id, target: session.target, ...warnings, ...ahead, steps };
        return [JSON.stringify(data, null, 2), data];
      }),
  );
}

function addRunning(server: McpServer, { sessions }: ToolParts): void {
  server.registerTool(
    'run_step',
    {
      title: 'Run the next step',
      description:
        'Run the next step of a run and compare its output with the page. A step that changes something needs the approval of a person first: the answer contains the command that they have to type.',
      inputSchema: z.object({ run, step }),
      annotations: { destructiveHint: true },
    },
    (given, context) =>
      answer(async () => {
        const session = sessions.get(given.run);
        const { signal } = context.mcpReq;
        const result = await withProgress(context, given.step, (onAttempt) =>
          session.run(given.step, { signal, onAttempt }),
        );
        return describeAnswer(result, session);
      }),
  );
  server.registerTool(
    'undo_changes',
    {
      title: 'Undo the latest changes',
      description:
        'Give up a remedy that has failed. The undos of its changes become the next steps, newest first, and the page ends after them. Nothing runs yet.',
      inputSchema: z.object({
        run,
        reason: z.string().min(3).describe('The reason, for the journal.'),
      }),
    },
    (given) =>
      answer(async () => {
        const ahead = await sessions.get(given.run).undo(given.reason);
        return [describeNext(ahead), dataOf(ahead)];
      }),
  );
}

function addEnding(server: McpServer, { sessions }: ToolParts): void {
  server.registerTool(
    'skip_step',
    {
      title: 'Skip the next step',
      description:
        'Skip the next step without running it, or after it has failed. Later changes that depend on it are then held, and only a person can override that.',
      inputSchema: z.object({
        run,
        step,
        reason: z.string().min(3).describe('The reason, for the journal.'),
      }),
    },
    (given) =>
      answer(async () => {
        const ahead = await sessions.get(given.run).skip(given.step, given.reason);
        return [describeNext(ahead), dataOf(ahead)];
      }),
  );
  server.registerTool(
    'add_note',
    {
      title: 'Add a note',
      description:
        'Write a note into the journal of a run. Whoever approves a later step or takes the run over sees it.',
      inputSchema: z.object({
        run,
        text: z
          .string()
          .trim()
          .min(1)
          .max(4096)
          .describe('What you have found, or what a colleague has to know.'),
      }),
      annotations: { destructiveHint: false },
    },
    (given) =>
      answer(async () => {
        await sessions.get(given.run).note(given.text);
        return ['Noted.', { state: 'noted' }];
      }),
  );
  server.registerTool(
    'end_run',
    {
      title: 'End a run',
      description:
        'End a run and its shell. A running step is stopped, and no further step runs, not even Teardown. The answer contains the path of its journal, the steps of Teardown that are left, the changes that are in effect, and the command with which a person takes them back.',
      inputSchema: z.object({ run }),
    },
    (given) =>
      answer(async () => {
        const { journal, aftermath } = await sessions.end(given.run);
        const text = `Ended. \`runbook journal ${journal}\` prints what was done.\n${aftermath}`;
        return [text.trimEnd(), { journal, ...(aftermath && { aftermath: aftermath.trim() }) }];
      }),
  );
}

/** An expected error is an answer that the assistant can act on. */
async function answer(work: () => Promise<ToolResult>) {
  try {
    const [text, structuredContent] = await work();
    return { content: [{ type: 'text' as const, text }], structuredContent };
  } catch (error) {
    if (!isUserError(error) && !isHostTrouble(error)) throw error;
    const hint = isUserError(error) ? error.hint : undefined;
    const text = hint ? `${error.message}\n${hint}` : error.message;
    const structuredContent = { state: 'error', reason: error.message, ...(hint && { hint }) };
    return { content: [{ type: 'text' as const, text }], structuredContent, isError: true };
  }
}
