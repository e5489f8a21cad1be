// The names by which a service's settings call others that it has failed to reach by address. The functions are pure.
import { isIP } from 'node:net';
import type { Host } from '../model/host.ts';
import { rateLine } from '../model/messages.ts';
import { readSettings } from './plan-network.ts';

/** Each name is one question to the resolver. */
const mostNames = 5;

export function listCalledNames(host: Host): readonly string[] {
  const errors = host.activity.service.log.filter(({ text }) => rateLine(text) === 'error');
  const ports = errors.flatMap(({ text }) =>
    [...text.matchAll(/\d\.\d+:(\d{2,5})\b/g)].map(([, port]) => port),
  );
  const names = [...readSettings(host).matchAll(/\b([a-z][\w.-]*):(\d{2,5})\b/gi)]
    .filter(([, name = '', port]) => ports.includes(port) && name !== 'localhost' && !isIP(name))
    .map(([, name = '']) => name);
  return [...new Set(names)].slice(0, mostNames);
}
