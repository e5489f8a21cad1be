// Generates the published JSON Schemas. A test compares them with the existing files.

import { join, resolve } from 'node:path';
import { z } from 'zod';
import { labFileSchema } from '../../lab/file/schema.ts';
import { docsUrl } from '../../ops/cli/docs.ts';
import { reportSchema } from '../../ops/validation/report.ts';
import { checkDocumentSchema, runReportSchema, vacuityDocumentSchema } from '../../runner/index.ts';
import type { GeneratedFile } from './generated-file.ts';

const folder = resolve(import.meta.dirname, '../../public/schemas');
/** Same host as `site` in astro.config.mjs. */
const address = `${docsUrl}/schemas`;

const schemas = [
  {
    name: 'run-report-1.json',
    title: 'Report of a run',
    description: 'What `runbook run --reporter json` prints and `--report FILE` writes.',
    schema: runReportSchema,
  },
  {
    name: 'check-1.json',
    title: 'Diagnostics',
    description: 'What `runbook check --json` prints.',
    schema: checkDocumentSchema,
  },
  {
    name: 'vacuity-1.json',
    title: 'Assertions that can fail, and those that cannot',
    description: 'What `runbook vacuity --json` prints.',
    schema: vacuityDocumentSchema,
  },
  {
    name: 'validation-report-1.json',
    title: 'Report of a production validation',
    description: 'What `engram-ops validate` writes to report.json, and prints with `--json`.',
    schema: reportSchema,
  },
  {
    name: 'lab-1.json',
    title: 'Lab file',
    description: 'What `runbook-lab up` reads.',
    schema: labFileSchema,
  },
] as const;

export function schemaFiles(): readonly GeneratedFile[] {
  return schemas.map(({ name, title, description, schema }) => {
    // `input`: allows unknown fields, because a newer runner may write additional ones.
    const { $schema, ...shape } = z.toJSONSchema(schema, { io: 'input' });
    const document = { $schema, $id: `${address}/${name}`, title, description, ...shape };
    return { path: join(folder, name), text: `${JSON.stringify(document, null, 2)}\n` };
  });
}
