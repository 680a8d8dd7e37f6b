/** `kubectl describe` for HorizontalPodAutoscalers. */
import type { KubeObject } from '#apimachinery';
import type { Description } from './description.ts';
import { conditionTable, longTime, namespacedHead } from './fields.ts';
import { row, type Outline } from './outline.ts';

interface Target {
  readonly type?: string;
  readonly averageUtilization?: number;
  readonly averageValue?: string | number;
  readonly value?: string | number;
}
type Current = Omit<Target, 'type'>;

/** One of an autoscaler's metric sources. In the spec it has `target`, and in the status it has `current`. */
interface MetricSource<T> {
  readonly name?: string;
  readonly container?: string;
  readonly metric?: { readonly name: string };
  readonly describedObject?: { readonly kind: string; readonly name: string };
  readonly target?: T;
  readonly current?: Current;
}
interface Metric {
  readonly type: string;
  readonly resource?: MetricSource<Target>;
  readonly containerResource?: MetricSource<Target>;
  readonly pods?: MetricSource<Target>;
  readonly object?: MetricSource<Target>;
  readonly external?: MetricSource<Target>;
}
interface ScalingRules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy?: string;
  readonly policies?: readonly { readonly type: string; readonly value: number; readonly periodSeconds: number }[];
}

interface HorizontalPodAutoscaler extends KubeObject {
  spec?: {
    minReplicas?: number;
    maxReplicas?: number;
    scaleTargetRef?: { kind?: string; name?: string };
    metrics?: readonly Metric[];
    behavior?: { scaleUp?: ScalingRules; scaleDown?: ScalingRules };
  };
  status?: {
    currentReplicas?: number;
    desiredReplicas?: number;
    conditions?: readonly { type: string; status: string; reason?: string; message?: string }[];
    currentMetrics?: readonly Metric[] | null;
  };
}

const FIELDS = {
  Resource: 'resource',
  ContainerResource: 'containerResource',
  Pods: 'pods',
  Object: 'object',
  External: 'external',
} as const;

/** Formats one metric, such as `resource cpu on pods  (as a percentage of request):\t12% (12m) / 50%`. */
function metricLine(metric: Metric, currents: readonly Metric[]): string {
  const field = FIELDS[metric.type as keyof typeof FIELDS];
  const { name = '', container, metric: custom, describedObject, target = {} } = metric[field] ?? {};
  const current =
    currents.map((each) => each[field]).find((each) => each && each.name === metric[field]?.name && each.metric?.name === custom?.name)
      ?.current ?? {};
  const shown = (value: string | number | undefined): string => (value === undefined ? '<unknown>' : String(value));
  if (field === 'resource' || field === 'containerResource') {
    const what = `resource ${name}${container === undefined ? '' : ` of container "${container}"`} on pods`;
    if (target.averageValue !== undefined) return `${what}:\t${shown(current.averageValue)} / ${target.averageValue}`;
    const used = current.averageUtilization === undefined ? '<unknown>' : `${current.averageUtilization}% (${shown(current.averageValue)})`;
    return `${what}  (as a percentage of request):\t${used} / ${target.averageUtilization ?? 0}%`;
  }
  const what = `"${custom?.name ?? ''}"`;
  if (field === 'pods') return `${what} on pods:\t${shown(current.averageValue)} / ${shown(target.averageValue)}`;
  const of = describedObject ? ` on ${describedObject.kind}/${describedObject.name}` : '';
  return target.averageValue === undefined
    ? `${what}${of} (target value):\t${shown(current.value)} / ${shown(target.value)}`
    : `${what}${of} (target average value):\t${shown(current.averageValue)} / ${target.averageValue}`;
}

const rulesOutline = ({ stabilizationWindowSeconds, selectPolicy, policies }: ScalingRules): Outline => [
  stabilizationWindowSeconds !== undefined && `Stabilization Window: ${stabilizationWindowSeconds} seconds`,
  !!policies?.length && `Select Policy: ${selectPolicy ?? 'Max'}`,
  {
    'Policies?': policies?.map(({ type, value, periodSeconds }) =>
      row(`- Type: ${type}`, `Value: ${value}`, `Period: ${periodSeconds} seconds`),
    ),
  },
];

export const describeAutoscaler: Description<HorizontalPodAutoscaler> = ({ metadata, spec = {}, status = {} }) => {
  const { kind = '', name = '' } = spec.scaleTargetRef ?? {};
  const { scaleUp, scaleDown } = spec.behavior ?? {};
  return [
    namespacedHead(metadata),
    { CreationTimestamp: longTime(metadata.creationTimestamp), Reference: `${kind}/${name}`, Metrics: '( current / target )' },
    spec.metrics?.map((metric) => `  ${metricLine(metric, status.currentMetrics ?? [])}`),
    { 'Min replicas': spec.minReplicas ?? '<unset>', 'Max replicas': spec.maxReplicas ?? 0 },
    spec.behavior && {
      Behavior: [scaleUp && { 'Scale Up': rulesOutline(scaleUp) }, scaleDown && { 'Scale Down': rulesOutline(scaleDown) }],
    },
    { [`${kind} pods`]: `${status.currentReplicas ?? 0} current / ${status.desiredReplicas ?? 0} desired` },
    { 'Conditions?': conditionTable(status.conditions, ['reason', 'message']) },
  ];
};
