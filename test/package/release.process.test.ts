// The steps of the release workflow that decide something, with the real npm and a registry of the test's own.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { scratchFolder } from '../support/scratch.ts';

type Versions = Record<string, { name: string; version: string; dist: { shasum: string } }>;
type Job = { readonly steps?: readonly { readonly name?: string; readonly run?: string }[] };

const jobs: Record<string, Job> = parse(readFileSync('.github/workflows/release.yml', 'utf8')).jobs;

function runStep(name: string, cwd: string, env: Readonly<Record<string, string>> = {}) {
  const step = Object.values(jobs)
    .flatMap(({ steps = [] }) => steps)
    .find((each) => each.name === name);
  return execa('sh', ['-ec', step?.run ?? 'exit 99'], {
    cwd,
    reject: false,
    extendEnv: false,
    env: { PATH: process.env['PATH'] ?? '', HOME: cwd, GITHUB_REF_NAME: 'v1.2.3', ...env },
  });
}

/** `known` maps the name of each package to the checksums of its versions. */
async function startRegistry(known: Readonly<Record<string, Readonly<Record<string, string>>>>) {
  const received: string[] = [];
  const server = createServer(async (request, response) => {
    const name = `${request.url}`.slice(1);
    if (request.method === 'PUT') {
      const { versions } = (await json(request)) as { versions: Versions };
      received.push(`${name}@${Object.keys(versions)}`);
    }
    const versions: Versions = {};
    for (const [version, shasum] of Object.entries(known[name] ?? {}))
      versions[version] = { name, version, dist: { shasum } };
    response.writeHead(name in known ? 200 : 404, { 'content-type': 'application/json' });
    response.end(
      JSON.stringify({ name, versions, 'dist-tags': { latest: Object.keys(versions)[0] } }),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = `//127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return { received, npmrc: `registry=http:${address}\n${address}:_authToken=made-up\n` };
}

/** Publishes `one` and `two`. `describe` gets the checksum of the file of `one`. */
async function publish(describe: (checksum: string) => Parameters<typeof startRegistry>[0]) {
  const cwd = await scratchFolder({
    'one/package.json': '{ "name": "one", "version": "1.2.3" }',
    'two/package.json': '{ "name": "two", "version": "1.2.3" }',
  });
  await execa({ cwd })`npm pack --offline ./one ./two`;
  const file = readFileSync(join(cwd, 'one-1.2.3.tgz'));
  const { received, npmrc } = await startRegistry(
    describe(createHash('sha1').update(file).digest('hex')),
  );
  const home = await scratchFolder({ '.npmrc': `${npmrc}update-notifier=false\n` });
  const { exitCode, stdout } = await runStep('Publish the packages', cwd, { HOME: home });
  return { exitCode, stdout, received };
}

test.for([
  ['1.2.3', 'https://sre.example.com/runbooks', 0, /^$/],
  ['1.2.4', 'https://sre.example.com', 1, /The tag is v1.2.3, but .* has the version 1.2.4/],
  ['1.2.3', 'https://docs.engram.example', 1, /placeholder.*npm pkg set homepage=/],
] as const)('the version %s with the homepage %s', async ([version, homepage, code, message]) => {
  const cwd = await scratchFolder({ 'package.json': JSON.stringify({ version, homepage }) });
  expect(await runStep('Refuse a package.json that is not ready', cwd)).toMatchObject({
    exitCode: code,
    stdout: expect.stringMatching(message),
  });
});

test('the packages name the repository in which the workflow runs', async () => {
  const cwd = await scratchFolder({ 'package.json': '{}' });
  await runStep('Name this repository in the packages', cwd, {
    GITHUB_SERVER_URL: 'https://git.example',
    GITHUB_REPOSITORY: 'team/runbooks',
  });
  expect(JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'))).toEqual({
    repository: { type: 'git', url: 'git+https://git.example/team/runbooks.git' },
  });
});

test('nothing is published while npm lacks one of the packages', async () => {
  expect(await publish(() => ({ one: { '1.0.0': 'old' } }))).toEqual({
    exitCode: 1,
    stdout: expect.stringMatching(/Could not find two on npm.*The first release/),
    received: [],
  });
});

test('a repeated job publishes only the file that npm does not have', async () => {
  expect(
    await publish((checksum) => ({ one: { '1.2.3': checksum }, two: { '1.0.0': 'old' } })),
  ).toMatchObject({ exitCode: 0, received: ['two@1.2.3'] });
});

test('another file under the same version is not taken for this one', async () => {
  expect(
    await publish(() => ({ one: { '1.2.3': 'other' }, two: { '1.0.0': 'old' } })),
  ).toMatchObject({ exitCode: 1, received: [] });
});
