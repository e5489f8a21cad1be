// Polyfills for the oldest supported Node. A bundle runs this first; newer versions keep their own functions.
import module from 'node:module';

Promise.withResolvers ??= <T>() => {
  let settle: Pick<PromiseWithResolvers<T>, 'resolve' | 'reject'> | undefined;
  const promise = new Promise<T>((resolve, reject) => {
    settle = { resolve, reject };
  });
  return { promise, ...(settle as Pick<PromiseWithResolvers<T>, 'resolve' | 'reject'>) };
};

Map.groupBy ??= <K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K): Map<K, T[]> => {
  const groups = new Map<K, T[]>();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
};

URL.parse ??= (url, base) => (URL.canParse(url, base) ? new URL(url, base) : null);

// execa calls it when it loads.
(Set.prototype as { union?: unknown }).union ??= function <T>(this: Set<T>, other: Set<T>): Set<T> {
  return new Set([...this, ...other]);
};

// Without the compile cache, only the startup is slower.
module.enableCompileCache ??= () => ({ status: module.constants?.compileCacheStatus?.DISABLED });
module.flushCompileCache ??= () => undefined;
