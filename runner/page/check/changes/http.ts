// HTTP requests that write.
import type { RecognisedChange } from '../../../model/runbook.ts';
import { type Call, optionValue } from '../shell/inner-commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { type PathKind, placeOf } from '../shell/scope.ts';
import { mutating, type Recogniser, textsOf } from './change.ts';

const writing = /^(?:POST|PUT|PATCH|DELETE|PURGE)$/i;
/** Endpoints that take a query as the body of a POST. */
const queries = /\/(?:_m?search|_count|api\/v1\/query(?:_range)?)(?:\?|$)/;

export const requestChange: Recogniser = (call, folder) => {
  const { name } = call;
  const texts = textsOf(call);
  if (name === 'curl' || name === 'wget') {
    const method = (name === 'curl' ? curlMethod(call) : wgetMethod(call)).toUpperCase();
    const isQuery = method === 'POST' && texts.some((text) => queries.test(text));
    if (writing.test(method) && !isQuery) return mutating(`${name} ${method}`);
    return downloadChange(call, folder);
  }
  const fetcher = /^(?:curl|wget)(?= )/.exec(call.source ?? '')?.[0];
  if (fetcher !== undefined && /^(?:ba|z)?sh$/.test(name) && !texts.includes('-c'))
    return mutating(`${fetcher} … | ${name}`);
  if (/^(?:echo|printf|grep)$/.test(name)) return undefined;
  const isClient = /^(?:https?|xh)$/.test(name);
  const api = texts.indexOf('api');
  if (!isClient && api < 0) return undefined;
  const method = texts
    .slice(api + 1)
    .map((text) => text.replace(/^(?:-X|--method=)/, ''))
    .find((text) => writing.test(text) && (isClient || text === text.toUpperCase()));
  return method === undefined ? undefined : mutating(`${name}${isClient ? '' : ' api'} ${method}`);
};

function curlMethod(call: Call): string {
  const attached = textsOf(call)
    .map((text) => /^-[fsSLkiv]*X(\w+)$/.exec(text)?.[1])
    .find((method) => method !== undefined);
  const given = attached ?? optionValue(call.args, /^(?:-[a-zA-Z]*X|--request)$/)?.text;
  // A method that is only known at run time may be any.
  if (given !== undefined) return given.startsWith('$') ? 'POST' : given;
  const { names } = optionsOf(call);
  if (names.has('-G') || names.has('--get')) return 'GET';
  if (names.has('-T') || names.has('--upload-file')) return 'PUT';
  return [...names].some((name) => /^(?:-[dF]$|--(?:data|form|json))/.test(name)) ? 'POST' : 'GET';
}

function wgetMethod({ args }: Call): string {
  const hasBody = args.some(({ text }) => /^--post-(?:data|file)/.test(text));
  return optionValue(args, /^--method$/)?.text ?? (hasBody ? 'POST' : 'GET');
}

function downloadChange({ name, args }: Call, folder: PathKind): RecognisedChange | undefined {
  const option = name === 'curl' ? /^(?:-[fsSLk]*o|--output)$/ : /^(?:-q?O|--output-document)$/;
  const path = optionValue(args, option)?.text;
  if (path === undefined || placeOf(path, folder) !== 'system') return undefined;
  return mutating(name === 'curl' ? 'curl -o' : 'wget -O');
}
