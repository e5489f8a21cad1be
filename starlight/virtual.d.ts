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

// vite/wrap-components.ts leads these to the components of the site.
declare module 'virtual:runbooks/inner/*' {
  const Inner: (props: Record<string, unknown>) => unknown;
  export default Inner;
}

// Starlight's configuration, as it is after all plugins.
declare module 'virtual:starlight/user-config' {
  const config: import('@astrojs/starlight/types').StarlightConfig;
  export default config;
}
