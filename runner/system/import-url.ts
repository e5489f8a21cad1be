// A file of its own in the bundle too, because the bundler turns every `import()` of the program's file into `require`.

export function importUrl(url: URL): Promise<Record<string, unknown>> {
  return import(/* @vite-ignore */ url.href);
}
