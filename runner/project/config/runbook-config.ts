// The type of `export const config` in a config file. `config-schema.ts` describes each key.
import type { Inferred } from '../../model/schemas/inferred.ts';
import type {
  alertsSchema,
  chatSchema,
  commandTableSchema,
  drillSchema,
  inputsSchema,
  runbookConfigSchema,
  siteSchema,
  targetSchema,
  templateSectionSchema,
} from './config-schema.ts';

/** Unknown keys are errors. */
export type RunbookConfig = Inferred<typeof runbookConfigSchema>;

export type AlertsConfig = Inferred<typeof alertsSchema>;

export type ChatConfig = Inferred<typeof chatSchema>;

export type SiteConfig = Inferred<typeof siteSchema>;

/** In the names of alerts, `*` stands for any text. */
export type DrillConfig = Inferred<typeof drillSchema>;

export type InputsConfig = Inferred<typeof inputsSchema>;

/** A list of texts for each command of a program. */
export type CommandTable = Inferred<typeof commandTableSchema>;

export type TemplateSectionConfig = Inferred<typeof templateSectionSchema>;

export type TargetConfig = Inferred<typeof targetSchema>;

/** Returns whether the config asks to commit what the steps of a test print. */
export function recordsOutput({ recordOutput, site }: RunbookConfig): boolean {
  return recordOutput ?? site?.examples ?? false;
}
