/** The noisy client's flags. Their upper limits keep one pod from using up the learner's own computer. */
import { resourcePath, resources } from '#client';
import type { FlagNames, Flags } from '#stdlib';

const QPS_MAX = 1_000;
const CONCURRENCY_MAX = 2_000;
const OBJECTS_MAX = 1_000;
const OBJECT_BYTES_MAX = 1_000_000;
const STORED_BYTES_MAX = 16_000_000;
const WRITTEN_BYTES_PER_SECOND_MAX = 1_000_000;

export const FLAGS: FlagNames = Object.freeze({
  string: 'verb resource namespace',
  float: 'qps',
  int: 'concurrency objects size',
  duration: 'timeout',
  bool: 'ignore-retry-after',
});

export interface Settings {
  readonly verb: 'list' | 'update';
  /** The API path of the collection that the client lists or updates. */
  readonly path: string;
  readonly qps: number;
  readonly concurrency: number;
  readonly timeoutMs: number;
  readonly honorsRetryAfter: boolean;
  /** The ConfigMaps that the client creates for itself. */
  readonly objects: { readonly path: string; readonly count: number; readonly sizeBytes: number };
}

/** Reads the settings from the flags. Throws if a flag is out of range, or would have no effect. */
export function readSettings(flags: Flags, ownNamespace: string): Settings {
  const within = (name: string, fallback: number, least: number, most: number): number => {
    const value = flags.number(name, fallback);
    if (!(value >= least && value <= most)) throw new Error(`--${name} must be between ${least} and ${most}`);
    return value;
  };
  if (flags.args.length > 0) throw new Error(`unexpected argument "${flags.args[0]}"`);
  const verb = flags.get('verb') ?? 'list';
  if (verb !== 'list' && verb !== 'update') throw new Error('--verb must be list or update');
  const isUpdate = verb === 'update';
  const plural = flags.get('resource') ?? 'configmaps';
  const resource = Object.values(resources).find((each) => each.plural === plural);
  if (!resource) throw new Error(`unknown --resource "${plural}": use a plural such as pods, nodes or configmaps`);
  if (isUpdate && plural !== 'configmaps') throw new Error('--verb=update works only with --resource=configmaps');
  const namespace = flags.get('namespace');
  if (namespace === '') throw new Error('--namespace must not be empty');
  if (namespace && resource.scope === 'Cluster') throw new Error(`${plural} have no namespace`);
  const qps = within('qps', 10, 0.001, QPS_MAX);
  const count = within('objects', Number(isUpdate), Number(isUpdate), OBJECTS_MAX);
  const sizeBytes = within('size', 1_000, 0, OBJECT_BYTES_MAX);
  if (count === 0 && flags.given('size')) throw new Error('--size needs --objects');
  if (count * sizeBytes > STORED_BYTES_MAX) throw new Error(`--objects times --size must be at most ${STORED_BYTES_MAX}`);
  if (isUpdate && qps * sizeBytes > WRITTEN_BYTES_PER_SECOND_MAX)
    throw new Error(`--qps times --size must be at most ${WRITTEN_BYTES_PER_SECOND_MAX}`);
  const timeoutMs = flags.durationMs('timeout', 60_000);
  if (timeoutMs <= 0) throw new Error('--timeout must be positive');
  const objects = { path: resourcePath(resources.configmaps, namespace ?? ownNamespace), count, sizeBytes };
  return {
    verb,
    path: isUpdate ? objects.path : resourcePath(resource, namespace),
    qps,
    concurrency: within('concurrency', 10, 1, CONCURRENCY_MAX),
    timeoutMs,
    honorsRetryAfter: !flags.on('ignore-retry-after'),
    objects,
  };
}
