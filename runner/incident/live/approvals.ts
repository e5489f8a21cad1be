// Approvals of steps that change something: a person gives them with `runbook approve` at a terminal, where the assistant
// has no part. Each is for one run of one step in the state that its request shows, and ends after a while.

import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { HostTrouble, UserError } from '../../errors.ts';
import { randomWord } from '../../system/random-word.ts';
import { createOutputFolder, stateFolder } from '../../system/state-folder.ts';

const approvalRequestSchema = z.strictObject({
  page: z.string(),
  title: z.string(),
  step: z.string(),
  /** As the page states it. */
  risk: z.string(),
  /** By which the policy treats the step, with its cause. */
  class: z.string().optional(),
  target: z.string(),
  code: z.string(),
  /** The person does the step, and the approval says that it is done. */
  byHand: z.boolean().optional(),
  /** Parameters of the page and the variables that the step uses, without secrets. */
  values: z.record(z.string(), z.string()),
  directory: z.string().optional(),
  above: z.array(z.string()).default([]),
  warnings: z.array(z.string()).default([]),
  /** RFC 3339. */
  askedAt: z.iso.datetime(),
});

export type ApprovalRequest = z.infer<typeof approvalRequestSchema>;

const folderName = join(stateFolder, 'approvals');
/** Milliseconds. Later the situation may be another one. */
const validMs = 10 * 60_000;

export interface Asked {
  /** What the person has to name. */
  readonly id: string;
  /** The request as it was written. */
  readonly text: string;
  readonly askedAt: string;
}

export function askApproval(request: Omit<ApprovalRequest, 'askedAt'>, cwd: string): Asked {
  const id = randomWord()
    .replaceAll(/[^A-Za-z0-9]/g, '')
    .slice(0, 8)
    .toLowerCase();
  const askedAt = new Date().toISOString();
  const text = JSON.stringify({ ...request, askedAt });
  try {
    createOutputFolder(join(cwd, folderName), 0o700);
    writeFileSync(requestPath(id, cwd), text, { mode: 0o600, flag: 'wx' });
  } catch (error) {
    throw new HostTrouble(`Cannot write the request for approval to \`${folderName}\``, error);
  }
  return { id, text, askedAt };
}

/** The text is needed to give the approval: it is for exactly this request. */
export function readRequest(
  id: string,
  cwd: string,
): { readonly request: ApprovalRequest; readonly text: string } {
  const text = readIfThere(requestPath(id, cwd));
  const read = text === undefined ? undefined : approvalRequestSchema.safeParse(parse(text));
  if (text === undefined || read === undefined || !read.success)
    throw new UserError(
      `There is no request \`${id}\` to approve`,
      'run the command in the folder that `runbook mcp` runs in; a request is deleted once its step has run or been skipped, or its values have changed',
    );
  if (isTooOld(read.data))
    throw new UserError(`The request \`${id}\` is too old`, 'tell the assistant to ask again');
  return { request: read.data, text };
}

export function approve(id: string, text: string, cwd: string): void {
  // The request may have ended while the person read it.
  readRequest(id, cwd);
  try {
    writeFileSync(answerPath(id, cwd), digest(text), { mode: 0o600 });
  } catch (error) {
    throw new HostTrouble(`Cannot write the approval to \`${folderName}\``, error);
  }
}

/** `void`: the request can no longer be approved, because it is too old, gone, or not what was asked. */
export function answerTo(asked: Asked, cwd: string): 'approved' | 'none' | 'void' {
  const { id, text } = asked;
  if (isTooOld(asked) || readIfThere(requestPath(id, cwd)) !== text) return 'void';
  return readIfThere(answerPath(id, cwd)) === digest(text) ? 'approved' : 'none';
}

function isTooOld({ askedAt }: { readonly askedAt: string }): boolean {
  return Date.now() - Date.parse(askedAt) > validMs;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function dropRequest(id: string, cwd: string): void {
  for (const path of [requestPath(id, cwd), answerPath(id, cwd)]) rmSync(path, { force: true });
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function requestPath(id: string, cwd: string): string {
  if (!/^[a-z0-9]{1,16}$/.test(id))
    throw new UserError(`Unexpected request \`${id}\`, expected letters and digits`);
  return join(cwd, folderName, `${id}.json`);
}

function answerPath(id: string, cwd: string): string {
  return requestPath(id, cwd).replace(/json$/, 'approved');
}

function readIfThere(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
