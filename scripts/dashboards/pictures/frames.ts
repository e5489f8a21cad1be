// Turns answers of Prometheus into Grafana's data frames, with the settings of their panel applied.
import {
  applyFieldOverrides,
  cacheFieldDisplayNames,
  createDataFrame,
  type DataFrame,
  FieldConfigOptionsRegistry,
  type FieldConfigPropertyItem,
  type FieldConfigSource,
  FieldType,
  type GrafanaTheme2,
  standardTransformers,
  standardTransformersRegistry,
  transformDataFrame,
} from '@grafana/data';
import type { DrawnPanel, QueryResult } from '../drawn.ts';

export function fieldConfigOf(panel: DrawnPanel): FieldConfigSource {
  return { defaults: {}, overrides: [], ...panel.fieldConfig };
}

/** One frame for each series, or one table for all of them. */
export async function framesOf(
  panel: DrawnPanel,
  answers: readonly QueryResult[],
  theme: GrafanaTheme2,
): Promise<DataFrame[]> {
  const data =
    panel.type === 'table' ? answers.map(tableOf) : answers.flatMap((answer) => seriesOf(answer));
  const { defaults, overrides } = fieldConfigOf(panel);
  const frames = applyFieldOverrides({
    data: await transformed(panel, data),
    fieldConfig: { defaults: withBase(defaults), overrides },
    fieldConfigRegistry: settings,
    replaceVariables: (text) => text,
    theme,
    timeZone: 'utc',
  });
  cacheFieldDisplayNames(frames);
  return frames;
}

standardTransformersRegistry.setInit(() => [
  {
    id: 'organize',
    name: 'organize',
    transformation: async () => standardTransformers.organizeFieldsTransformer,
    editor: () => null,
    imageDark: '',
    imageLight: '',
  },
]);

function transformed(
  { transformations = [] }: DrawnPanel,
  data: DataFrame[],
): Promise<DataFrame[]> {
  return new Promise((resolve, reject) => {
    transformDataFrame([...transformations], data).subscribe({ next: resolve, error: reject });
  });
}

function seriesOf({ query, series }: QueryResult): readonly DataFrame[] {
  return series.map(({ labels, values }) => {
    const name = (query.legendFormat ?? '').replaceAll(
      /\{\{(\w+)\}\}/g,
      (_, label: string) => labels[label] ?? '',
    );
    return createDataFrame({
      refId: query.refId,
      name,
      fields: [
        {
          name: 'Time',
          type: FieldType.time,
          values: values.map(([at]) => at * 1_000),
          config: {},
        },
        {
          name: 'Value',
          type: FieldType.number,
          labels,
          values: values.map(([, value]) => (Number.isNaN(value) ? null : value)),
          config: { displayNameFromDS: name },
        },
      ],
    });
  });
}

/** As Prometheus' data source does it for the format `table`: a column for each label. */
function tableOf({ query, series }: QueryResult): DataFrame {
  const names = [...new Set(series.flatMap(({ labels }) => Object.keys(labels)))].sort();
  return createDataFrame({
    refId: query.refId,
    fields: [
      ...names.map((name) => ({
        name,
        type: FieldType.string,
        values: series.map(({ labels }) => labels[name] ?? ''),
        config: {},
      })),
      {
        name: 'Value',
        type: FieldType.number,
        values: series.map(({ values }) => values[0]?.[1] ?? null),
        config: {},
      },
    ],
  });
}

/** JSON has no infinity, which the first threshold begins at. */
function withBase(defaults: Defaults): Defaults {
  const { thresholds } = defaults;
  if (thresholds === undefined) return defaults;
  const steps = thresholds.steps.map((step) => ({
    ...step,
    value: step.value ?? Number.NEGATIVE_INFINITY,
  }));
  return { ...defaults, thresholds: { ...thresholds, steps } };
}

type Defaults = FieldConfigSource['defaults'];

const standard = [
  ...['displayName', 'unit', 'decimals', 'min', 'max', 'mappings', 'thresholds', 'color'],
  ...['links', 'noValue'],
];
const custom = [
  ...['fillOpacity', 'stacking', 'thresholdsStyle', 'axisSoftMax', 'lineStyle'],
  ...['cellOptions', 'width', 'hideFrom.viz'],
];

/** The settings that the dashboards use. A Grafana server knows these from its panels' plugins. */
const settings = new FieldConfigOptionsRegistry(() => [
  ...standard.map((id) => setting(id, id, false)),
  ...custom.map((id) => setting(`custom.${id}`, id, true)),
]);

function setting(id: string, path: string, isCustom: boolean): FieldConfigPropertyItem {
  return {
    id,
    path,
    isCustom,
    name: id,
    process: (value: unknown) => value,
    shouldApply: () => true,
    override: () => null,
    editor: () => null,
  } as unknown as FieldConfigPropertyItem;
}
