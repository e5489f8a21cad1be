// Panels as both dashboards use them.
import {
  BigValueColorMode,
  BigValueGraphMode,
  GraphThresholdsStyleConfigBuilder,
  GraphThresholdsStyleMode,
  ReduceDataOptionsBuilder,
  StackingConfigBuilder,
  StackingMode,
  VizLegendOptionsBuilder,
} from '@grafana/grafana-foundation-sdk/common';
import {
  DashboardLinkBuilder,
  DashboardLinkType,
  type DataSourceRef,
  FieldColorBuilder,
  FieldColorModeId,
  MappingType,
  type ThresholdsConfig,
  ThresholdsConfigBuilder,
  ThresholdsMode,
  type ValueMap,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { DataqueryBuilder } from '@grafana/grafana-foundation-sdk/prometheus';
import { PanelBuilder as StatBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as TimeSeriesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';

/** Where Grafana puts the value of a variable. */
export const valueOfVariable = (name: string): string => `\${${name}}`;

export const prometheus: DataSourceRef = {
  type: 'prometheus',
  uid: valueOfVariable('prometheus'),
};
export const loki: DataSourceRef = { type: 'loki', uid: valueOfVariable('loki') };
/** Address of the documentation. */
export const docs = valueOfVariable('docs');

/** Part of the dashboard's address. */
export const overviewUid = 'engram-cluster-overview';

export interface Query {
  readonly expr: string;
  /** Name of each series; `{{label}}` is replaced. */
  readonly legend: string;
}

export interface Described {
  readonly title: string;
  /** What the panel says, shown when pointing at it. */
  readonly description: string;
  /** Path of the page that helps when the panel is red. */
  readonly help: string;
}

/** One value now, on a background that says how good it is. */
export function stat(about: Described, queries: readonly Query[]): StatBuilder {
  const panel = new StatBuilder()
    .title(about.title)
    .description(about.description)
    .links([helpLink(about.help)])
    .datasource(prometheus)
    .colorMode(BigValueColorMode.Background)
    .graphMode(BigValueGraphMode.None)
    .reduceOptions(new ReduceDataOptionsBuilder().calcs(['lastNotNull']));
  for (const query of queries) panel.withTarget(nowQuery(query));
  return panel;
}

/** Lines over time, from 0 up. */
export function graph(about: Described, queries: readonly Query[]): TimeSeriesBuilder {
  const panel = new TimeSeriesBuilder()
    .title(about.title)
    .description(about.description)
    .links([helpLink(about.help)])
    .datasource(prometheus)
    .min(0)
    .legend(new VizLegendOptionsBuilder().showLegend(true))
    // Thresholds are lines here, and no colors of series.
    .colorScheme(new FieldColorBuilder().mode(FieldColorModeId.PaletteClassic));
  for (const { expr, legend } of queries) {
    panel.withTarget(
      new DataqueryBuilder().datasource(prometheus).expr(expr).legendFormat(legend).range(),
    );
  }
  return panel;
}

/** Draws a dashed line at each limit, and keeps the limits in sight while all values are small. */
export function withLimits(
  panel: TimeSeriesBuilder,
  limits: readonly (readonly [value: number, color: string])[],
): TimeSeriesBuilder {
  const highest = Math.max(...limits.map(([value]) => value));
  return panel
    .thresholds(levels('green', ...limits))
    .thresholdsStyle(new GraphThresholdsStyleConfigBuilder().mode(GraphThresholdsStyleMode.Dashed))
    .axisSoftMax(highest * 1.2);
}

/** Lets a click on a line lead to this dashboard for one node only. `label`: the one that has the name of the node. */
export function withNodeLink(panel: TimeSeriesBuilder, label: string): TimeSeriesBuilder {
  const kept = ['__url_time_range', 'prometheus:queryparam', 'cluster:queryparam'];
  const node = valueOfVariable(`__field.labels.${label}`);
  return panel.dataLinks([
    new DashboardLinkBuilder('Show only this node')
      .type(DashboardLinkType.Link)
      .url(`/d/${overviewUid}?${kept.map(valueOfVariable).join('&')}&var-node=${node}`),
  ]);
}

export function stacked(panel: TimeSeriesBuilder): TimeSeriesBuilder {
  return panel
    .stacking(new StackingConfigBuilder().mode(StackingMode.Normal).group('A'))
    .fillOpacity(40);
}

export function nowQuery({ expr, legend }: Query): DataqueryBuilder {
  return new DataqueryBuilder().datasource(prometheus).expr(expr).legendFormat(legend).instant();
}

/** The first color is that of all values below the first step. */
export function levels(
  lowest: string,
  ...steps: readonly (readonly [from: number, color: string])[]
): { build(): ThresholdsConfig } {
  return new ThresholdsConfigBuilder()
    .mode(ThresholdsMode.Absolute)
    .steps([{ value: null, color: lowest }, ...steps.map(([value, color]) => ({ value, color }))]);
}

/** A text and a color for each number that a query can return. */
export function states(
  texts: readonly (readonly [value: number, text: string, color: string])[],
): ValueMap {
  return {
    type: MappingType.ValueToText,
    options: Object.fromEntries(
      texts.map(([value, text, color], index) => [String(value), { text, color, index }]),
    ),
  };
}

function helpLink(path: string): DashboardLinkBuilder {
  return new DashboardLinkBuilder('What to do when this is red')
    .type(DashboardLinkType.Link)
    .url(`${docs}${path}`)
    .targetBlank(true);
}
