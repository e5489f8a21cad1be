// Holds a service's own settings against what was measured, because many services log nothing when they reach a limit,
// or when a name that they resolved at their start has moved. The functions are pure.
import { formatSize } from '../findings/format.ts';
import { mentions } from '../model/change.ts';
import { maskLine, quoteBytes, quoteText } from '../model/mask.ts';
import { countClients } from './capacity.ts';
import { type Sign, strengths } from './lead.ts';
import type { Scene } from './scene.ts';

/** The addresses that names have on a host now. */
export type Names = Readonly<Record<string, readonly string[]>>;

type Measure = {
  /** It matches a line of the settings. The groups are the limit, and the prefix of its unit. */
  readonly setting: RegExp;
  readonly read: (scene: Scene) => number;
  readonly describe: (amount: number) => string;
};

const measures: readonly Measure[] = [
  {
    setting: /^[\w.]*max[_-]?(?:conn(?:ections)?|clients|children)\b\W+(\d+)/i,
    read: countClients,
    describe: (count) => `${count} clients`,
  },
  {
    setting: /^[\w.]*max[_-]?mem(?:ory)?\b\W+(\d+) ?([kmg])?/i,
    read: ({ activity, ownUnit }) => activity.memory[ownUnit] ?? 0,
    describe: (bytes) => `${formatSize(bytes)} of memory`,
  },
];

/** Some of what a limit allows is reserved, or not counted by us. */
const reachedShare = 0.9;

/** A cache is meant to be full, so a limit that is reached is a lead, and no fault. */
export function findReachedSettings(scene: Scene): readonly Sign[] {
  const lines = [...new Set(scene.context.settings.split('\n'))];
  return measures.flatMap(({ setting, read, describe }) => {
    const amount = read(scene);
    const line = lines.findLast((one) => setting.test(one)) ?? '';
    const [, number = '0', prefix = ' '] = setting.exec(line) ?? [];
    const limit = Number(number) * 1_024 ** ' kmg'.indexOf(prefix.toLowerCase());
    if (limit === 0 || amount < reachedShare * limit) return [];
    const quoted = quoteBytes(maskLine(line));
    const lead = {
      hosts: [scene.host],
      label: 'Limit',
      object: `the setting ${quoted}`,
      text: `The service has ${describe(amount)}, and its settings say: ${quoted}`,
      details: [],
      strength: strengths.fitting,
      subject: 'load',
    } as const;
    return [{ lead }];
  });
}

/** `errors` are those that the service keeps logging. */
export function findMovedNames(scene: Scene, errors: string, names: Names): readonly Sign[] {
  const { settings } = scene.context;
  const known = Object.values(names).flat();
  return [...errors.matchAll(/(\d+(?:\.\d+){3}):(\d+)\b/g)]
    .filter(([, address = '']) => !known.includes(address) && !mentions(settings, address))
    .flatMap(([, address, port]) =>
      Object.entries(names)
        .filter(([name]) => new RegExp(`${RegExp.escape(name)}:${port}\\b`).test(settings))
        .map(([name, addresses]): Sign => {
          const present = addresses.join(', ') || 'no address';
          const text = `The service calls ${address}, but ${name} in its settings now resolves to ${present}`;
          const lead = {
            hosts: [scene.host],
            label: 'Name',
            object: quoteText(name),
            text: quoteText(text),
            details: [],
            strength: strengths.direct,
            subject: 'names',
          } as const;
          return { lead };
        }),
    );
}
