// The resources for the Prometheus operator: valid for its API, and what they select is what the manifests create.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Probe } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/Probe';
import { PrometheusRule } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PrometheusRule';
import { ServiceMonitor } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/ServiceMonitor';
import { AlertmanagerConfig } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1alpha1/AlertmanagerConfig';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { alertmanagerConfig } from '../../../scripts/generate/alertmanager-config.ts';
import { prometheusRule } from '../../../scripts/generate/prometheus-rule.ts';
import { shippedRules } from '../../site/support/project.ts';
import { readManifests } from './manifests.ts';

const project = join(import.meta.dirname, '../../..');
const folder = join(project, 'deployments/kubernetes/monitoring');
const kinds = { AlertmanagerConfig, Probe, PrometheusRule, ServiceMonitor };

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('the rules and routes are what `npm run reference` writes', () => {
  for (const { path, text } of [prometheusRule(), alertmanagerConfig()])
    expect(readFileSync(path, 'utf8')).toBe(text);
});

test('an alert has the label by which the operator routes it', () => {
  const rule = parse(read('prometheusrule.yaml'))
    .spec.groups.flatMap(({ rules }: { rules: object[] }) => rules)
    .find(({ alert }: { alert?: string }) => alert === 'EngramMajorityLost');
  expect(rule.labels.namespace).toBe(parse(read('alertmanagerconfig.yaml')).metadata.namespace);
});

test('the operator gets every alert', () => {
  const { spec } = parse(read('prometheusrule.yaml')) as {
    readonly spec: {
      readonly groups: readonly { readonly rules: readonly { alert?: string }[] }[];
    };
  };
  const alerts = spec.groups.flatMap(({ rules }) => rules.flatMap(({ alert }) => alert ?? []));
  expect(alerts).toEqual(shippedRules().map(({ name }) => name));
});

const { resources } = parse(read('kustomization.yaml')) as {
  readonly resources: readonly string[];
};

test.each(resources)('%s is valid for the API of the operator', (name) => {
  for (const document of parseAllDocuments(read(name))) {
    const resource = document.toJS() as { readonly kind: keyof typeof kinds };
    expect(() => new kinds[resource.kind](resource as never).validate()).not.toThrow();
  }
});

test('the monitor scrapes each pod once, as job `engram`, by a port that the service has', () => {
  const { services, statefulSet } = readManifests(join(project, 'deployments/kubernetes'));
  const { spec } = parse(read('servicemonitor.yaml')) as {
    readonly spec: {
      readonly jobLabel: string;
      readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
      readonly endpoints: readonly [
        {
          readonly port: string;
          readonly relabelings: readonly { action?: string; regex?: string }[];
        },
      ];
    };
  };
  const [endpoint] = spec.endpoints;
  const kept = endpoint.relabelings.find(({ action }) => action === 'keep')?.regex;
  const scraped = services.filter(({ metadata }) => metadata.name === kept);
  expect(scraped.map(({ metadata }) => metadata.name)).toEqual([statefulSet.spec.serviceName]);
  for (const { metadata, spec: service } of scraped) {
    expect(metadata.labels).toMatchObject(spec.selector.matchLabels);
    expect(metadata.labels?.[spec.jobLabel]).toBe('engram');
    expect(service.ports.map(({ name }) => name)).toContain(endpoint.port);
  }
});

test('the probes go through every pod, with the modules of the blackbox exporter', () => {
  const { statefulSet } = readManifests(join(project, 'deployments/kubernetes'));
  const { name, namespace } = statefulSet.metadata;
  const { serviceName, replicas } = statefulSet.spec;
  const pods = Array.from(
    { length: replicas },
    (_, ordinal) => `${name}-${ordinal}.${serviceName}.${namespace}:7432`,
  );
  const { modules } = parse(
    readFileSync(join(project, 'deployments/blackbox/blackbox.yml'), 'utf8'),
  ) as { readonly modules: object };
  const probes = parseAllDocuments(read('probes.yaml')).map(
    (document) =>
      document.toJS() as {
        readonly spec: {
          readonly module: string;
          readonly targets: { readonly staticConfig: { readonly static: readonly string[] } };
        };
      },
  );
  expect(probes.map(({ spec }) => spec.module)).toEqual(Object.keys(modules));
  for (const { spec } of probes)
    expect(spec.targets.staticConfig.static.map((target) => new URL(target).host)).toEqual(pods);
});
