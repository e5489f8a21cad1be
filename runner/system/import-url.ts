// A file of its own in the bundle too, because code that comes from V8's cache cannot call `import()`:
// https://github.com/nodejs/node/issues/43663

export function importUrl(url: URL): Promise<Record<string, unknown>> {
  return import(/* @vite-ignore */ url.href);
}
