/** The record of one revision of a release, in the JSON shape that Helm stores (pkg/release). */
import { sortKeys } from '#kubectl';
import { encodeBase64 } from '#stdlib';
import type { Chart, ChartFile, ChartLock, ChartMetadata, Values } from '../chart/chart.ts';
import { inFieldOrder } from '../chart/metadata.ts';
import type { Hook } from '../chart/prepare.ts';
import { coalesceValues } from '../values/coalesce.ts';

export type ReleaseStatus =
  'deployed' | 'superseded' | 'failed' | 'uninstalling' | 'uninstalled' | 'pending-install' | 'pending-upgrade' | 'pending-rollback';

/** Server-side or client-side apply. */
export type ApplyMethod = 'ssa' | 'csa';

/** The chart inside a record. It has no subcharts, and its files are base64. Unlike Helm, the lab doesn't store the files' times. */
export interface StoredChart {
  readonly metadata: ChartMetadata;
  readonly lock: ChartLock | null;
  readonly templates: readonly { readonly name: string; readonly data: string }[] | null;
  readonly values: Values | null;
  readonly schema: string | null;
  readonly schemamodtime?: string;
  readonly files: StoredChart['templates'];
}

/** A revision. An operation changes `info` and the hooks' last runs as it proceeds, and saves the record again. */
export interface Release {
  readonly name: string;
  info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    /** Helm 3 wrote an empty string for a release that isn't uninstalled. */
    readonly deleted?: string;
    readonly description: string;
    readonly status: ReleaseStatus;
    readonly notes?: string;
    /** Only `helm status` sets this. */
    readonly resources?: Readonly<Record<string, readonly unknown[]>>;
  };
  readonly chart: StoredChart;
  /** The values that the user supplied. */
  readonly config: Values;
  readonly manifest: string;
  hooks: readonly Hook[];
  readonly version: number;
  readonly namespace: string;
  /** Helm 3 recorded none, and applied on the client. */
  readonly apply_method?: ApplyMethod;
  /** The labels of the record's Secret. They aren't part of the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

/** The `info.description` of a dry run. With this description, the status output also includes the hooks and the manifest. */
export const DRY_RUN_DESCRIPTION = 'Dry run complete';

export function setStatus(release: Release, status: ReleaseStatus, description = release.info.description): void {
  release.info = { ...release.info, description, status };
}

const storedFiles = (files: readonly ChartFile[]): StoredChart['files'] =>
  files.length === 0 ? null : files.map(({ name, data }) => ({ name, data: encodeBase64(data) }));

/** Converts a chart for a record. */
export const storedChart = ({ metadata, lock, templates, values, schema, files }: Chart): StoredChart => ({
  metadata,
  lock: lock ?? null,
  templates: storedFiles(templates),
  values: sortKeys(values) as Values,
  schema: schema ? encodeBase64(schema) : null,
  files: storedFiles(files),
});

/** Returns the chart's name and version, such as `shop-0.1.0`. */
export const chartLabel = ({ chart: { metadata } }: Release): string => `${metadata.name}-${metadata.version}`;

const withoutEmpty = (fields: object): Values => Object.fromEntries(Object.entries(fields).filter(([, value]) => value));

function hookJson(hook: Hook): Values {
  const { started_at, completed_at, phase } = hook.last_run;
  return { ...hook, last_run: { ...withoutEmpty({ started_at, completed_at }), phase } };
}

/** The record as Go encodes it, with its fields in order and without the empty ones. */
export function releaseJson({ name, info, chart, config, manifest, hooks, version, namespace, apply_method }: Release): Values {
  const { first_deployed, last_deployed, deleted, description, status, notes, resources } = info;
  const { metadata, lock, templates, values, schema, schemamodtime = '0001-01-01T00:00:00Z', files } = chart;
  return {
    name,
    info: withoutEmpty({ first_deployed, last_deployed, deleted, description, status, notes, resources }),
    chart: { metadata: inFieldOrder(metadata), lock, templates, values, schema, schemamodtime, files },
    ...(Object.keys(config).length > 0 && { config: sortKeys(config) }),
    ...(manifest && { manifest }),
    ...(hooks.length > 0 && { hooks: hooks.map(hookJson) }),
    version,
    namespace,
    ...(apply_method && { apply_method }),
  };
}

/** The chart's defaults, overridden by the user's values. Any warnings about them were printed when the revision was rendered. */
export const computedValues = ({ chart: { metadata, values }, config }: Release): Values =>
  coalesceValues({ metadata, values: values ?? {}, templates: [], files: [], raw: [], dependencies: [] }, config, () => undefined);
