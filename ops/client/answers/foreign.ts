// Answers that are not those of the expected program: from a proxy, another service or another implementation.

import * as shlex from 'shlex';
import { visibleText } from '../../../cluster/contract/functions.ts';
import type { HttpResponse } from '../http.ts';
import { RequestFailure } from '../request-failure.ts';
import { breachOf, jsonOf } from './contract.ts';

export class ForeignAnswer extends RequestFailure {
  /** It has the status that a proxy gives while the node behind it is down, so waiting may help. */
  readonly isTemporary: boolean;

  constructor(method: string, url: string, answer: HttpResponse, breach: string) {
    const isTemporary = isGatewayError(answer);
    const cause = isTemporary
      ? 'a proxy may have answered for a node that is down'
      : 'check the address';
    const command = `engram-ops conformance --nodes ${shlex.quote(new URL(url).origin)}`;
    super(`${method} ${url}`, answer.status, `answered ${describeAnswer(answer, breach)}`, {
      hint: `${cause}; \`${command}\` shows how much of the API this server has`,
    });
    this.isTemporary = isTemporary;
  }
}

export function isGatewayError({ status }: HttpResponse): boolean {
  return status >= 502 && status <= 504;
}

/** Whether the error is a foreign answer that a repeated request would get again. */
export function isLastingForeign(error: unknown): error is ForeignAnswer {
  return error instanceof ForeignAnswer && !error.isTemporary;
}

/** The first foreign answer of each node, by origin. */
const met = new Map<string, ForeignAnswer>();

/**
 * Compares a node's answer with the contract. A foreign one is also remembered, so that it is reported at the end even
 * if the command goes on without it.
 */
export function foreignOf(
  method: string,
  url: string,
  answer: HttpResponse,
): ForeignAnswer | undefined {
  const { origin, pathname } = new URL(url);
  const breach = breachOf(method, pathname, answer);
  if (breach === undefined) return undefined;
  const foreign = new ForeignAnswer(method, url, answer, breach);
  if (!met.has(origin)) met.set(origin, foreign);
  return foreign;
}

export function foreignAnswers(): readonly ForeignAnswer[] {
  return [...met.values()];
}

const shownMax = 120;

/** Status and content in one line, such as "404 with an empty body". `breach` is shown for JSON only. */
export function describeAnswer({ status, text, headers }: HttpResponse, breach: string): string {
  const short = (whole: string): string => {
    const line = whole.trim().replace(/\s+/g, ' ');
    return visibleText(line.length > shownMax ? `${line.slice(0, shownMax)}…` : line);
  };
  if (status >= 300 && status < 400 && headers?.location !== undefined)
    return `${status} with a redirect to ${short(headers.location)}`;
  if (text.trim() === '') return `${status} with an empty body`;
  if (jsonOf(text) !== undefined)
    return `${status} with unexpected JSON (${short(breach)}): ${short(text)}`;
  if (!/^\s*<(!doctype html|html|head|body)/i.test(text))
    return `${status} with the text "${short(text)}"`;
  const title = /<title>([^<]+)/i.exec(text)?.[1];
  return `${status} with an HTML page${title === undefined ? '' : `, "${short(title)}"`}`;
}
