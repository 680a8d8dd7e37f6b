// Converts a HorizontalPodAutoscaler between v1 and v2 (apis/autoscaling/v1 conversion.go). The only metric that v1 has fields for is
// CPU utilization. It carries everything else in annotations, so that a v1 client loses nothing when it updates an object.
import type { KubeObject } from '#apimachinery';
import { schemaNamed } from '../schema/compile.ts';
import { decodeBySchema } from '../schema/decoding.ts';
import { fillDefaults } from '../schema/defaulting.ts';
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerV1, MetricSpec } from '../types.ts';

type Fields = Record<string, unknown>;
/** Which half of a metric is meant: the target in the spec, or the current value in the status. */
type Side = 'target' | 'current';

const prefix = 'autoscaling.alpha.kubernetes.io/';

/** Maps each metric source's v1 field names to their v2 paths. `*` is replaced with `target` or `current`. */
const resourceFields = { name: 'name', '*AverageUtilization': '*.averageUtilization', '*AverageValue': '*.averageValue' };
const fieldsBySource: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  object: {
    target: 'describedObject',
    metricName: 'metric.name',
    '*Value': '*.value',
    selector: 'metric.selector',
    averageValue: '*.averageValue',
  },
  pods: { metricName: 'metric.name', '*AverageValue': '*.averageValue', selector: 'metric.selector' },
  resource: resourceFields,
  containerResource: { ...resourceFields, container: 'container' },
  external: { metricName: 'metric.name', metricSelector: 'metric.selector', '*Value': '*.value', '*AverageValue': '*.averageValue' },
};
/** The quantity fields that version 1 writes as 0 when they are unset. */
const alwaysWritten = new Set([
  'object.targetValue',
  'object.currentValue',
  'pods.targetAverageValue',
  'pods.currentAverageValue',
  'resource.currentAverageValue',
  'containerResource.currentAverageValue',
  'external.currentValue',
]);

/** Converts a metric's source (`resource`, `pods` …) with `convert`, which gets the source and the pairs of v1 field name and v2 path. */
function convertMetric(metric: Fields, side: Side, convert: (source: Fields, pairs: [string, string[]][], name: string) => Fields): Fields {
  const converted: Fields = { type: metric['type'] };
  for (const [name, fields] of Object.entries(fieldsBySource)) {
    const pairs = Object.entries(fields).map(([old, path]): [string, string[]] => [
      old.replace('*', side),
      path.replace('*', side).split('.'),
    ]);
    if (metric[name]) converted[name] = convert(metric[name] as Fields, pairs, name);
  }
  return converted;
}

const metricToV1 = (metric: object, side: Side): Fields =>
  convertMetric(metric as Fields, side, (source, pairs, name) =>
    Object.fromEntries(
      pairs.map(([old, [first = '', second]]) => {
        const value = second ? (source[first] as Fields | undefined)?.[second] : source[first];
        if (first === 'describedObject') return [old, { kind: '', name: '', ...(value as Fields) }];
        return [old, value ?? (alwaysWritten.has(`${name}.${old}`) ? '0' : undefined)];
      }),
    ),
  );

const metricFromV1 = (metric: object, side: Side): Fields =>
  convertMetric(metric as Fields, side, (source, pairs) => {
    const converted: Fields = {};
    for (const [old, [first = '', second]] of pairs)
      if (source[old] !== undefined) converted[first] = second ? { ...(converted[first] as Fields), [second]: source[old] } : source[old];
    const target = converted['target'] as Fields | undefined;
    if (target) target['type'] = 'averageUtilization' in target ? 'Utilization' : 'averageValue' in target ? 'AverageValue' : 'Value';
    return converted;
  });

/** Changes the first letter of each JSON key, because the behavior annotation uses Go's capitalized field names. */
const withInitials = (json: string, change: (letter: string) => string): string =>
  json.replace(/"(\w)(\w*)":/g, (_, initial: string, rest: string) => `"${change(initial)}${rest}":`);

function behaviorToV1({ scaleUp, scaleDown }: NonNullable<NonNullable<HorizontalPodAutoscaler['spec']>['behavior']>): string {
  const rulesOf = (rules: typeof scaleUp): object | null =>
    rules
      ? {
          stabilizationWindowSeconds: rules.stabilizationWindowSeconds ?? null,
          selectPolicy: rules.selectPolicy ?? null,
          policies: rules.policies?.map(({ type, value, periodSeconds }) => ({ type, value, periodSeconds })) ?? null,
          tolerance: null,
        }
      : null;
  return withInitials(JSON.stringify({ scaleUp: rulesOf(scaleUp), scaleDown: rulesOf(scaleDown) }), (letter) => letter.toUpperCase());
}

/** Parses a v1 annotation's JSON as the value of a v2 field. Like Kubernetes, it ignores a malformed annotation. */
function parseAnnotation<T>(text: string | undefined, type: string, field: string, convert: (value: never) => unknown): T | undefined {
  if (text === undefined) return undefined;
  const schema = schemaNamed(`autoscaling.v2.${type}`).field(field)!;
  try {
    const { value } = decodeBySchema(convert(JSON.parse(text) as never), schema);
    fillDefaults(value, schema);
    return value as T;
  } catch {
    return undefined;
  }
}

/** Builds the metric that targets a percentage of the requested CPU. */
export const cpuMetric = (averageUtilization: number): MetricSpec => ({
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
});

/** Returns the metadata without the annotations that carry v2 fields in v1, and with those in `added` instead. */
function withAnnotations(
  { annotations = {}, ...metadata }: KubeObject['metadata'],
  added: Record<string, string | undefined>,
): KubeObject['metadata'] {
  const entries = [
    ...Object.entries(annotations).filter(
      ([key]) => !/^autoscaling\.alpha\.kubernetes\.io\/(metrics|current-metrics|behavior|conditions)$/.test(key),
    ),
    ...Object.entries(added).flatMap(([name, text]) => (text ? [[prefix + name, text] as const] : [])),
  ];
  return entries.length ? { ...metadata, annotations: Object.fromEntries(entries) } : metadata;
}

export function fromV1(object: HorizontalPodAutoscalerV1): HorizontalPodAutoscaler {
  const { targetCPUUtilizationPercentage: percentage, ...spec } = object.spec ?? {};
  const { currentCPUUtilizationPercentage: current, currentReplicas, ...status } = object.status ?? { desiredReplicas: 0 };
  const text = (name: string): string | undefined => object.metadata.annotations?.[prefix + name];
  const [specType, statusType] = ['HorizontalPodAutoscalerSpec', 'HorizontalPodAutoscalerStatus'];
  const metricsOf = (side: Side) => (list: object[]) => list.map((metric) => metricFromV1(metric, side));
  const metrics = [
    ...(parseAnnotation<MetricSpec[]>(text('metrics'), specType, 'metrics', metricsOf('target')) ?? []),
    ...(percentage === undefined ? [] : [cpuMetric(percentage)]),
  ];
  const behaviorText = text('behavior');
  const behavior = parseAnnotation(
    behaviorText && withInitials(behaviorText, (letter) => letter.toLowerCase()),
    specType,
    'behavior',
    (value) => value,
  );
  const currentMetrics =
    parseAnnotation(text('current-metrics'), statusType, 'currentMetrics', metricsOf('current')) ??
    (current === undefined ? null : [{ type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: current } } }]);
  const conditions = parseAnnotation(text('conditions'), statusType, 'conditions', (value) => value);
  return {
    ...(object as KubeObject),
    apiVersion: 'autoscaling/v2',
    metadata: withAnnotations(object.metadata, {}),
    spec: { ...spec, ...(metrics.length && { metrics }), ...(behavior ? { behavior } : {}) },
    status: { ...status, ...(currentReplicas && { currentReplicas }), currentMetrics, ...(conditions ? { conditions } : {}) },
  } as HorizontalPodAutoscaler;
}

const isCpuUtilization = ({ type, resource }: MetricSpec): boolean =>
  type === 'Resource' && resource?.name === 'cpu' && resource.target.averageUtilization !== undefined;

const listText = (list: readonly object[] | null | undefined): string | undefined => (list?.length ? JSON.stringify(list) : undefined);

export function toV1(stored: KubeObject): HorizontalPodAutoscalerV1 {
  const object = stored as HorizontalPodAutoscaler;
  const { metrics = [], behavior, ...spec } = object.spec ?? {};
  const { currentMetrics, conditions, ...status } = object.status ?? { desiredReplicas: 0 };
  const percentage = metrics.find(isCpuUtilization)?.resource?.target.averageUtilization;
  const current = currentMetrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.current.averageUtilization;
  return {
    ...stored,
    apiVersion: 'autoscaling/v1',
    metadata: withAnnotations(stored.metadata, {
      behavior: behavior && behaviorToV1(behavior),
      conditions: listText(
        conditions?.map(({ type, status, lastTransitionTime, reason, message }) => ({ type, status, lastTransitionTime, reason, message })),
      ),
      'current-metrics': listText(currentMetrics?.map((metric) => metricToV1(metric, 'current'))),
      metrics: listText(metrics.filter((metric) => !isCpuUtilization(metric)).map((metric) => metricToV1(metric, 'target'))),
    }),
    spec: { ...spec, ...(percentage !== undefined && { targetCPUUtilizationPercentage: percentage }) },
    status: { currentReplicas: 0, ...status, ...(current !== undefined && { currentCPUUtilizationPercentage: current }) },
  } as HorizontalPodAutoscalerV1;
}
