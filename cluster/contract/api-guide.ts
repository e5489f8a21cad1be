/** The page to which errors point. It is for people, so it is not among the operations that a server must have. */
import { type ErrorCode, errorStatus } from '../errors.ts';
import { endpoint } from './endpoint.ts';
import { advice, documentation } from './envelope.ts';

export const getApiGuide = endpoint({
  method: 'GET',
  path: documentation.api_guide,
  summary: 'A page that explains every error code, with the code as its anchor.',
  access: 'open',
  request: null,
  response: null,
});

/** Returns the page as HTML. */
export function renderApiGuide(): string {
  const codes = Object.keys(errorStatus) as ErrorCode[];
  return `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Errors of the Engram API</title>
<h1>Errors of the Engram API</h1>
<p>Every error has one of these codes in <code>error.code</code>, and the details in <code>error.message</code>.</p>
${codes.map(renderCode).join('\n')}
</html>
`;
}

function renderCode(code: ErrorCode): string {
  const [context, guidance] = advice[code];
  return `<h2 id="${code}">${code} (${errorStatus[code]})</h2>
<p>${renderText(context)} ${renderText(guidance)}</p>`;
}

/** Text in backticks becomes code. */
function renderText(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(/`([^`]+)`/g, '<code>$1</code>');
}
