/** Reads the command line of `tabernetes drill`. */
import { isDns1123Label, maybeParseQuantity, quantityValue } from '#apimachinery';
import { DRILL_ACTIONS, type DrillAction } from '#lab';
import { CURRENT, MINORS } from '#releases';
import { DEFAULT_SPEC, WORKER_SIZE } from '#spec';
import { tryParseDuration } from '#stdlib';
import { readArguments, UsageError } from '../arguments.mjs';

const WORKERS = { default: 3, most: 20 } as const;
const ZONES_MAX = 9;

const OPTIONS = {
  namespace: { type: 'string', short: 'n' },
  values: { type: 'string', short: 'f', multiple: true },
  set: { type: 'string', multiple: true },
  'set-string': { type: 'string', multiple: true },
  'release-name': { type: 'string' },
  workers: { type: 'string' },
  cpus: { type: 'string' },
  memory: { type: 'string' },
  zones: { type: 'string' },
  'kubernetes-version': { type: 'string' },
  storage: { type: 'string' },
  seed: { type: 'string' },
  action: { type: 'string' },
  node: { type: 'string', multiple: true },
  'max-outage': { type: 'string' },
  ignore: { type: 'string', multiple: true },
  'allow-missing': { type: 'boolean' },
  strict: { type: 'boolean' },
  json: { type: 'boolean' },
} as const;

const STORAGE_KINDS = ['block', 'zonal', 'network', 'local'] as const;

export type StorageKind = (typeof STORAGE_KINDS)[number];

export interface ClusterOptions {
  readonly kubernetesVersion: string;
  readonly workers: number;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly zones: number;
  readonly seed: number;
}

export interface Options {
  readonly paths: readonly string[];
  readonly namespace: string;
  readonly valueFiles: readonly string[];
  /** Helm's --set and --set-string, as arguments. */
  readonly setArguments: readonly string[];
  readonly releaseName: string | undefined;
  readonly cluster: ClusterOptions;
  readonly storage: StorageKind | undefined;
  readonly actions: readonly DrillAction[] | undefined;
  readonly nodes: readonly string[] | undefined;
  readonly maxOutageSeconds: number | undefined;
  readonly ignored: readonly string[];
  readonly allowsMissing: boolean;
  readonly isStrict: boolean;
  readonly isJson: boolean;
}

const invalid = (option: string, text: string, expected: string): UsageError => new UsageError(`--${option}: "${text}" isn't ${expected}.`);

function wholeNumber(option: string, text: string | undefined, least: number, most: number): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw invalid(option, text, `a whole number from ${least} to ${most}`);
}

function choice<T extends string>(option: string, text: string | undefined, choices: readonly T[]): T | undefined {
  const chosen = choices.find((each) => each === text);
  if (text !== undefined && !chosen) throw invalid(option, text, `one of ${choices.join(', ')}`);
  return chosen;
}

function name(option: string, text: string | undefined): string | undefined {
  if (text !== undefined && isDns1123Label(text).length > 0) throw invalid(option, text, 'a name of lowercase letters, digits and dashes');
  return text;
}

function memoryBytes(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const quantity = maybeParseQuantity(text);
  const bytes = quantity ? quantityValue(quantity) : 0;
  const { least, most } = WORKER_SIZE.memoryBytes;
  if (bytes < least || bytes > most) throw invalid('memory', text, `a quantity from ${least / 1024 ** 2}Mi to ${most / 1024 ** 3}Gi`);
  return bytes;
}

function seconds(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const ms = tryParseDuration(/^[\d.]+$/.test(text) ? `${text}s` : text);
  if (ms === undefined || ms < 0) throw invalid('max-outage', text, 'a number of seconds, or a duration such as 90s or 2m');
  return ms / 1_000;
}

export function readOptions(args: string[]): Options {
  const { values, positionals: paths } = readArguments(args, OPTIONS, Infinity);
  if (paths.length === 0 || paths.includes(''))
    throw new UsageError('Name a PATH: a manifest, a folder, a kustomization, a chart, or - for standard input.');
  const workers = wholeNumber('workers', values.workers, 1, WORKERS.most) ?? WORKERS.default;
  const workerNames = Array.from({ length: workers }, (_, index) => `worker-${index + 1}`);
  const action = choice<DrillAction>('action', values.action, DRILL_ACTIONS);
  const allActions = values.strict ? DRILL_ACTIONS : undefined;
  return {
    paths: [...new Set(paths)],
    namespace: name('namespace', values.namespace) ?? 'default',
    valueFiles: values.values ?? [],
    setArguments: (['set', 'set-string'] as const).flatMap((flag) => (values[flag] ?? []).map((text) => `--${flag}=${text}`)),
    releaseName: name('release-name', values['release-name']),
    cluster: {
      kubernetesVersion: choice('kubernetes-version', values['kubernetes-version']?.replace(/^v/, ''), MINORS) ?? CURRENT,
      workers,
      cpus: wholeNumber('cpus', values.cpus, WORKER_SIZE.cpus.least, WORKER_SIZE.cpus.most) ?? WORKER_SIZE.cpus.default,
      memoryBytes: memoryBytes(values.memory) ?? WORKER_SIZE.memoryBytes.default,
      zones: Math.min(workers, wholeNumber('zones', values.zones, 1, Math.min(workers, ZONES_MAX)) ?? DEFAULT_SPEC.zones),
      seed: wholeNumber('seed', values.seed, 0, Number.MAX_SAFE_INTEGER) ?? DEFAULT_SPEC.seed,
    },
    storage: choice<StorageKind>('storage', values.storage, STORAGE_KINDS),
    actions: action ? [action] : allActions,
    nodes: values.node?.map((node) => choice('node', node, workerNames)!),
    maxOutageSeconds: seconds(values['max-outage']),
    ignored: values.ignore ?? [],
    allowsMissing: values['allow-missing'] ?? false,
    isStrict: values.strict ?? false,
    isJson: values.json ?? false,
  };
}
