/** A chart in memory, as in Helm's `pkg/chart`. The metadata has the JSON shape that a release record stores. */

/**
 * A tree of values. A `number` is Go's float64, which is what every number from a YAML or JSON file becomes. A `bigint` is Go's int64,
 * which is what `--set replicas=3` makes. Templates can tell them apart.
 */
export type Values = Record<string, unknown>;

/** A file of a chart. Its name is relative to the chart's directory. */
export interface ChartFile {
  readonly name: string;
  readonly data: Uint8Array;
}

/** An entry of `maintainers` in Chart.yaml. */
export interface Maintainer {
  readonly name?: string;
  readonly email?: string;
  readonly url?: string;
}

/** An entry of `dependencies` in Chart.yaml, requirements.yaml or their lock files. */
export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly unknown[];
  readonly alias?: string;
}

/** The content of Chart.yaml. Empty fields are left out. */
export interface ChartMetadata {
  readonly name: string;
  readonly home?: string;
  readonly sources?: readonly string[];
  readonly version: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  readonly maintainers?: readonly Maintainer[];
  readonly icon?: string;
  readonly apiVersion: string;
  readonly condition?: string;
  readonly tags?: string;
  readonly appVersion?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly kubeVersion?: string;
  readonly dependencies?: readonly Dependency[];
  readonly type?: string;
}

/** The content of Chart.lock. */
export interface ChartLock {
  readonly generated: string;
  readonly digest: string;
  readonly dependencies: readonly Dependency[];
}

/** A chart with its subcharts. */
export interface Chart {
  readonly metadata: ChartMetadata;
  readonly lock?: ChartLock;
  /** The files under `templates/`. */
  readonly templates: readonly ChartFile[];
  /** The defaults from values.yaml. */
  readonly values: Values;
  /** The content of values.schema.json. */
  readonly schema?: Uint8Array;
  /** The files that templates see as `.Files`, including those under `crds/`. */
  readonly files: readonly ChartFile[];
  /** Every file as it was loaded, including those of subcharts. */
  readonly raw: readonly ChartFile[];
  /** The charts under `charts/`. */
  readonly dependencies: readonly Chart[];
}
