import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import { runbooks } from 'engram-runbooks/starlight';

export default defineConfig({
  site: 'https://sre.example',
  base: '/etcd',
  integrations: [
    starlight({ title: 'etcd runbooks', disable404Route: true, plugins: [runbooks()] }),
  ],
});
