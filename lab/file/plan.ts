// What a lab consists of once its file has been read and its hosts drawn. Plain data, which the supervisor gets as JSON.

import type { Furnishing } from '../lived-in/furnish.ts';
import type { Service } from './schema.ts';

export type Variables = Readonly<Record<string, string>>;

export type PlannedFile = {
  readonly path: string;
  readonly isExecutable?: boolean;
} & ({ readonly text: string } | { readonly copyOf: string });

export type PlannedHost = {
  readonly name: string;
  readonly group: string;
  readonly address: string;
  readonly packages: readonly string[];
  /** Of this package. */
  readonly programs?: readonly string[];
  readonly files: readonly PlannedFile[];
  readonly setup: string | undefined;
  readonly service: Service | undefined;
  /** Absent: the host is bare. */
  readonly furnishing?: Furnishing;
  readonly variables: Variables;
};

export type LabPlan = {
  /** In the order of their set-up: the operator's first, the monitoring's last. */
  readonly hosts: readonly PlannedHost[];
  readonly ready: string;
  /** Of the scenarios' shell. */
  readonly variables: Variables;
};

export const operatorHost = 'operator';
export const monitoringHost = 'monitoring';

/** Every lab has its own network, without a route to any other. */
export const addressOf = (host: number): string => `10.77.0.${host}`;
export const gateway = addressOf(1);

/** A folder that all hosts share. */
export const sharedFolder = '/mnt/shared';
