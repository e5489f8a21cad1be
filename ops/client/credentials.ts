// Authentication of client and server: an API key and a CA file, both configured through environment variables.
import { readFileSync } from 'node:fs';
import type { Agent } from 'node:https';
import { decodeUtf8 } from '../../cluster/contract/functions.ts';
import { Failure } from '../cli/failure.ts';
import { ports } from './ports.ts';

/** What a client needs to talk to the nodes: its headers, and the certificates that it trusts. */
export type Access = { readonly headers: Readonly<Record<string, string>>; readonly ca?: string };

let adopted: Access | undefined;

export function currentAccess(): Access {
  return { headers: credentials(), ...trusted() };
}

/** Uses the access of the operator who started this process from another host, instead of this host's settings. */
export function adoptAccess(access: Access): void {
  adopted = access;
}

/** The `Authorization` header from ENGRAM_API_KEY or the file in ENGRAM_API_KEY_FILE. Empty if neither is set. */
export function credentials(): Readonly<Record<string, string>> {
  if (adopted !== undefined) return adopted.headers;
  const { ENGRAM_API_KEY: key, ENGRAM_API_KEY_FILE: path } = process.env;
  if (key !== undefined && key !== '') return { authorization: `Bearer ${key}` };
  if (path === undefined || path === '') return {};
  keyOfFile ??= readNamed('ENGRAM_API_KEY_FILE', path, decodeUtf8).trim();
  return { authorization: `Bearer ${keyOfFile}` };
}

let keyOfFile: string | undefined;

let agent: Agent | undefined;

/** Agent for TLS connections that trusts ENGRAM_CA_FILE. Loads the TLS module on first use. */
export function secureAgent(): Agent {
  if (agent !== undefined) return agent;
  const { Agent: SecureAgent } = process.getBuiltinModule('node:https');
  const { createSecureContext } = process.getBuiltinModule('node:tls');
  // Created once: parsing the certificates takes longer than a request.
  agent = new SecureAgent({ keepAlive: true, secureContext: createSecureContext(trusted()) });
  return agent;
}

/** Options of a TLS connection with which the certificate is checked for ENGRAM_TLS_SERVER_NAME, and not for the host. */
export function serverName(port: number): { readonly servername?: string } {
  const servername = process.env['ENGRAM_TLS_SERVER_NAME'];
  // A server on another port, such as Prometheus, has a name of its own.
  return servername && port === ports.http ? { servername } : {};
}

/** ENGRAM_CA_FILE: PEM file to verify the nodes' certificates against. Default: the system's certificates. */
function trusted(): { readonly ca?: string } {
  if (adopted !== undefined) return adopted;
  const { ENGRAM_CA_FILE: path } = process.env;
  if (path === undefined || path === '') return {};
  // The comments of a PEM file may be in any encoding.
  return { ca: readNamed('ENGRAM_CA_FILE', path, String) };
}

function readNamed(variable: string, path: string, decode: (bytes: Buffer) => string): string {
  try {
    return decode(readFileSync(path));
  } catch (error) {
    throw new Failure('usage', `Cannot read ${variable} \`${path}\`: ${(error as Error).message}`);
  }
}
