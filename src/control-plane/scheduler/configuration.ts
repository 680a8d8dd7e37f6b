/**
 * Parses the KubeSchedulerConfiguration in `--config`. The only supported plugin argument is NodeResourcesFit's scoring strategy.
 * Unsupported fields are collected so that the scheduler can warn about them.
 */
import type { Plugin, PluginRegistration } from './framework.ts';
import { plugins } from './plugins/index.ts';
import { nodeResourcesFit } from './plugins/node-resources-fit.ts';

/** A scheduling profile: the plugins that schedule the pods whose spec.schedulerName is `schedulerName`. */
export interface ProfileConfiguration {
  readonly schedulerName: string;
  readonly plugins: readonly PluginRegistration[];
}

export interface Configuration {
  /** The scheduling profiles, of which there is at least one. */
  readonly profiles: readonly ProfileConfiguration[];
  /** The path of the kubeconfig. If it's empty, the scheduler uses its pod's service account. */
  readonly kubeconfig: string;
  /** `leaderElection`, converted to flags. */
  readonly electionFlags: readonly string[];
  /** The rate limit in `clientConnection`, as flags. */
  readonly rateFlags: readonly string[];
  /** The paths of the fields that have no effect in the lab. */
  readonly ignored: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;

const ELECTION_FLAGS: Readonly<Record<string, string>> = {
  leaderElect: 'leader-elect',
  leaseDuration: 'leader-elect-lease-duration',
  renewDeadline: 'leader-elect-renew-deadline',
  retryPeriod: 'leader-elect-retry-period',
  resourceName: 'leader-elect-resource-name',
  resourceNamespace: 'leader-elect-resource-namespace',
};

/** The extension points. Each is a plugin method of the same name, except that queueSort is `compare`. */
const POINTS: readonly string[] =
  'preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind'.split(' ');

function listAt(value: unknown, path: string): readonly unknown[] {
  if (!Array.isArray(value ?? [])) throw new Error(`${path}: must be a list`);
  return (value ?? []) as unknown[];
}

/** Checks that a value is an object, and returns it. The paths of its fields that aren't in `known` are added to `ignored`. */
function fieldsAt(value: unknown, path: string, known: readonly string[], ignored: string[]): Fields {
  const fields = value ?? {};
  if (typeof fields !== 'object' || Array.isArray(fields)) throw new Error(`${path || 'the configuration'}: must be an object`);
  for (const name of Object.keys(fields)) if (!known.includes(name)) ignored.push(path ? `${path}.${name}` : name);
  return fields as Fields;
}

function textAt(value: unknown, path: string): string {
  const text = value ?? '';
  if (typeof text !== 'string') throw new Error(`${path}: must be a string`);
  return text;
}

/** Applies `pluginConfig` to the plugin registry. */
function withArguments(value: unknown, path: string, ignored: string[]): readonly PluginRegistration[] {
  let registry = plugins;
  for (const [at, entry] of listAt(value, path).entries()) {
    const { name, args } = fieldsAt(entry, `${path}[${at}]`, ['name', 'args'], ignored);
    if (name !== 'NodeResourcesFit') {
      ignored.push(`${path}[${at}]`);
      continue;
    }
    const here = `${path}[${at}].args`;
    const { scoringStrategy } = fieldsAt(args, here, ['apiVersion', 'kind', 'scoringStrategy'], ignored);
    const { type = 'LeastAllocated' } = fieldsAt(scoringStrategy, `${here}.scoringStrategy`, ['type'], ignored);
    if (type !== 'LeastAllocated' && type !== 'MostAllocated')
      throw new Error(
        `${here}.scoringStrategy.type: Unsupported value: ${JSON.stringify(type)}: supported values: "LeastAllocated", "MostAllocated"`,
      );
    registry = registry.map((each) => (each.name === name ? { ...each, build: (handle) => nodeResourcesFit(handle, type) } : each));
  }
  return registry;
}

/** Reads the enabled and disabled plugins for one extension point. */
function switchesAt(value: unknown, path: string, ignored: string[]): Record<'enabled' | 'disabled', readonly Fields[]> {
  const fields = fieldsAt(value, path, ['enabled', 'disabled'], ignored);
  const read = (list: string): Fields[] =>
    listAt(fields[list], `${path}.${list}`).map((each, at) => fieldsAt(each, `${path}.${list}[${at}]`, ['name', 'weight'], ignored));
  const enabled = read('enabled');
  for (const { name, weight = 1 } of enabled) {
    if (!plugins.some((plugin) => plugin.name === name)) throw new Error(`${path}: plugin ${JSON.stringify(name)} does not exist`);
    if (!Number.isInteger(weight)) throw new Error(`${path}: a weight must be a whole number`);
  }
  return { enabled, disabled: read('disabled') };
}

/** Applies `plugins` to the registry. A specific extension point's settings override multiPoint. */
function withSwitches(registry: readonly PluginRegistration[], value: unknown, path: string, ignored: string[]): PluginRegistration[] {
  const points = ['multiPoint', ...POINTS];
  const fields = fieldsAt(value, path, points, ignored);
  const switches = new Map(points.map((point) => [point, switchesAt(fields[point], `${path}.${point}`, ignored)]));
  return registry.map(({ name, since, weight = 1, build }) => {
    const enabledAt = (point: string): Fields | undefined => switches.get(point)!.enabled.find((each) => each['name'] === name);
    const isOn = (point: string, otherwise: boolean): boolean =>
      enabledAt(point) !== undefined ||
      (otherwise && !switches.get(point)!.disabled.some((each) => each['name'] === name || each['name'] === '*'));
    const off = POINTS.filter((point) => !isOn(point, isOn('multiPoint', true))).map((point) =>
      point === 'queueSort' ? 'compare' : point,
    );
    const scoring = enabledAt('score') ?? enabledAt('multiPoint');
    return {
      name,
      since,
      weight: scoring ? Number(scoring['weight']) || 1 : weight,
      build: (handle): Plugin => ({ ...build(handle), ...Object.fromEntries(off.map((method) => [method, undefined])) }),
    };
  });
}

function profilesOf(value: unknown, ignored: string[]): ProfileConfiguration[] {
  const given = listAt(value, 'profiles');
  const names = new Set<string>();
  return (given.length > 0 ? given : [{}]).map((profile, at) => {
    const path = `profiles[${at}]`;
    const fields = fieldsAt(profile, path, ['schedulerName', 'plugins', 'pluginConfig'], ignored);
    const schedulerName = textAt(fields['schedulerName'] ?? (given.length > 1 ? '' : 'default-scheduler'), `${path}.schedulerName`);
    if (schedulerName === '') throw new Error(`${path}.schedulerName: Required value`);
    if (names.has(schedulerName)) throw new Error(`${path}.schedulerName: Duplicate value: "${schedulerName}"`);
    names.add(schedulerName);
    const registry = withArguments(fields['pluginConfig'], `${path}.pluginConfig`, ignored);
    return { schedulerName, plugins: withSwitches(registry, fields['plugins'], `${path}.plugins`, ignored) };
  });
}

/** Converts the parsed configuration file to a Configuration. Throws an Error that names the invalid field. */
export function readConfiguration(file: unknown): Configuration {
  const ignored: string[] = [];
  const fields = fieldsAt(file, '', ['apiVersion', 'kind', 'clientConnection', 'leaderElection', 'profiles'], ignored);
  const [kind, version] = [textAt(fields['kind'], 'kind'), textAt(fields['apiVersion'], 'apiVersion')];
  if (kind !== 'KubeSchedulerConfiguration' || version !== 'kubescheduler.config.k8s.io/v1')
    throw new Error(`no kind "${kind}" is registered for version "${version}"`);
  const { kubeconfig, qps, burst } = fieldsAt(fields['clientConnection'], 'clientConnection', ['kubeconfig', 'qps', 'burst'], ignored);
  const election = fieldsAt(fields['leaderElection'], 'leaderElection', Object.keys(ELECTION_FLAGS), ignored);
  return {
    profiles: profilesOf(fields['profiles'], ignored),
    kubeconfig: textAt(kubeconfig, 'clientConnection.kubeconfig'),
    rateFlags: Object.entries({ qps, burst }).map(([name, value]) => {
      if (typeof (value ?? 0) !== 'number') throw new Error(`clientConnection.${name}: must be a number`);
      return `--kube-api-${name}=${Number(value ?? 0)}`;
    }),
    electionFlags: Object.entries(ELECTION_FLAGS).flatMap(([name, flag]) => {
      const value = election[name];
      const word = typeof value === 'boolean' ? String(value) : textAt(value, `leaderElection.${name}`);
      return word === '' ? [] : [`--${flag}=${word}`];
    }),
    ignored,
  };
}
