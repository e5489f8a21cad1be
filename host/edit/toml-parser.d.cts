export function loadParser(): typeof import('toml-eslint-parser', { with: {
  'resolution-mode': 'import',
}});
