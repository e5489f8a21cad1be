// A page, its fixture and its scenario, each of whose parts a test can replace.
import { effect, fence, livePage } from './live-page.ts';

export const step = (code: string, more = ''): string => fence(`bash risk=mutating ${more}`, code);
export const judge = (code: string, more = ''): string =>
  fence(`bash risk=read-only ${more}`, code) + fence('text expect', 'up');

const usual = {
  page: step('echo up >state'),
  keys: 'alert: Down',
  cause: step('HIT=db-1 EMPTY=; echo down >state'),
  outcome: judge('cat state'),
  more: '',
  fixture: '',
  setup: step('echo up >state; echo setup >>effects'),
  teardown: effect('teardown'),
  names: ['s'],
  files: {} as Record<string, string>,
};

export type Parts = Partial<typeof usual>;

export function createProject(changes: Parts = {}) {
  const { page, keys, cause, outcome, more, fixture, setup, teardown, names, files } = {
    ...usual,
    ...changes,
  };
  const scenario = `---\ntitle: S\nscenario: { fixture: world, ${keys} }\n---\n\n## Cause\n\n${cause}## Outcome\n\n${outcome}${more}`;
  return livePage(page, '  alerts: [Down]\n', {
    '_fixtures/world.md': `---\nfixture: { ${fixture} }\n---\n\n## Setup\n\n${setup}## Teardown\n\n${teardown}`,
    ...Object.fromEntries(names.map((name) => [`_scenarios/${name}.md`, scenario])),
    ...files,
  });
}
