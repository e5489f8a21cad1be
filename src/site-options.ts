// What the plugin has to know of Engram. starlight/options.ts describes each option.

import type { RunbooksOptions } from '../starlight/index.ts';
import { programMessages } from './messages.ts';
import { readSearchPhrases } from './search-phrases.ts';
import { operationLabels } from './sidebar.ts';

export const siteOptions = {
  escalation: '/operations/distributed-troubleshooting/escalation/',
  setup: '/operations/distributed-deployment/operator-host/',
  deadlines: {
    critical: 'Respond within 5 minutes, day and night',
    warning: 'Respond within 30 minutes, in working hours',
    info: 'Respond on the next working day',
    EngramWatchdog: 'If it has stopped, respond within 5 minutes',
  },
  testSystem: 'a stand-in for Engram',
  demo: 'src/assets/demo.json',
  groups: operationLabels,
  everyPage: true,
  record: 'src/assets/record/*.json',
  contentPolicy: true,
  alertDetails: 'src/components/AlertPictures.astro',
  statusDetails: 'src/components/UnseenCauses.astro',
  shippedDrills: 'src/assets/drills/results.json',
  drawings: 'src/drawings',
  search: {
    fillers: ['cluster', 'engram'],
    messages: () => programMessages(process.cwd()),
    phrases: () => readSearchPhrases(process.cwd()),
    alertPrefix: 'Engram',
    // The reference mentions nearly every word, but most readers want the page that says what to do.
    weights: {
      '/reference/specification/': 1,
      '/reference/a-healthy-host/': 0.7,
      '/reference/': 0.4,
    },
  },
  llms: {
    summary: 'Runbooks for Engram clusters. Their commands are executed against test clusters.',
    exclude: ['reference/errors/'],
  },
  oneFile: {
    title: 'Engram runbooks in one file',
    // The calculator is a program, and `engram-ops capacity plan` computes the same.
    exclude: ['/operations/capacity-planning/calculator/'],
  },
  offline: {
    pages: [
      '{index,runbooks}.html',
      '{alerts,status,operations,try-an-incident,reference/doctor}/**/index.html',
      'reference/{glossary,engram-glossary,a-healthy-host}/index.html',
      'guides/{follow-a-runbook,secure-a-cluster,how-engram-works,what-cannot-be-undone}/index.html',
    ],
    // The pictures of the drills.
    exclude: ['_astro/engram-*.webp'],
  },
} satisfies RunbooksOptions;
