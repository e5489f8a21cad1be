// What both dashboards have around their panels: variables, marks for alerts, and links to each other.

import {
  AnnotationQueryBuilder,
  ConstantVariableBuilder,
  DashboardBuilder,
  DashboardCursorSync,
  DashboardLinkBuilder,
  DashboardLinkType,
  DatasourceVariableBuilder,
  QueryVariableBuilder,
  VariableRefresh,
  VariableSort,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { docsUrl } from '../../ops/cli/docs.ts';
import { docs, prometheus } from './panels.ts';
import { firing } from './promql.ts';

export interface Identity {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
}

const tag = 'engram';

export function emptyDashboard({ uid, title, description }: Identity): DashboardBuilder {
  return new DashboardBuilder(title)
    .uid(uid)
    .description(description)
    .tags([tag])
    .time({ from: 'now-1h', to: 'now' })
    .refresh('30s')
    .tooltip(DashboardCursorSync.Crosshair)
    .withVariable(new DatasourceVariableBuilder('prometheus').label('Metrics').type('prometheus'))
    .withVariable(new DatasourceVariableBuilder('loki').label('Logs').type('loki'))
    .withVariable(
      targetsVariable('cluster', 'label_values(up{job="engram"}, cluster)').label('Cluster'),
    )
    .withVariable(
      targetsVariable('node', 'label_values(up{job="engram", cluster="$cluster"}, instance)')
        .label('Node')
        // Without the port.
        .regex('/^([^:]+)/')
        .multi(true)
        .includeAll(true)
        .allValue('.+')
        .current({ text: ['All'], value: ['$__all'] }),
    )
    .withVariable(new ConstantVariableBuilder('docs').value(docsUrl))
    .annotation({ build: alertMarks })
    .link(
      new DashboardLinkBuilder('Engram dashboards')
        .type(DashboardLinkType.Dashboards)
        .tags([tag])
        .includeVars(true)
        .keepTime(true),
    )
    .link(
      new DashboardLinkBuilder('Runbooks')
        .type(DashboardLinkType.Link)
        .icon('doc')
        .url(`${docs}/operations/`)
        .targetBlank(true),
    );
}

function targetsVariable(name: string, query: string): QueryVariableBuilder {
  return new QueryVariableBuilder(name)
    .datasource(prometheus)
    .query(query)
    .refresh(VariableRefresh.OnTimeRangeChanged)
    .sort(VariableSort.AlphabeticalAsc);
}

/** The builder lacks `titleFormat`, without which a mark has no name. */
function alertMarks() {
  const marks = new AnnotationQueryBuilder()
    .name('Alerts')
    .datasource(prometheus)
    .enable(true)
    .iconColor('red')
    .expr(`max by (alertname) (ALERTS{${firing}})`);
  return { ...marks.build(), titleFormat: '{{alertname}}' };
}
