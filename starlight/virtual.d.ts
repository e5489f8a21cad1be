// The modules that vite/virtual-modules.ts makes.
declare module 'virtual:runbooks/settings' {
  export const settings: import('./vite/virtual-modules.ts').Settings;
}

declare module 'virtual:runbooks/record' {
  export const results: readonly import('../runner/index.ts').TestResult[];
  export const checks: readonly import('../runner/index.ts').RecordedCheck[];
}

declare module 'virtual:runbooks/components' {
  export const StatusDetails: ((props: Record<string, never>) => unknown) | undefined;
  export const AlertDetails: ((props: { readonly name: string }) => unknown) | undefined;
}

declare module 'virtual:runbooks/styles' {
  /** Its URL. Undefined if all pages have the plugin's styles. */
  export const stylesheet: string | undefined;
}
