/** Lists a pod's scheduling requirements, in kubectl's notation for selectors and taints. */
import type { Affinity, NodeSelectorTerm } from '#api';
import { formatLabelSelector } from '#apimachinery';
import { isManagedField, podTotals } from '#rules';
import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
import { asCode } from '#texts/markup.ts';
import { amountText, requestOf, type PodObject } from '#diagnoses';

type PodRules = NonNullable<Affinity['podAffinity']>;
type PodTerm = NonNullable<PodRules['requiredDuringSchedulingIgnoredDuringExecution']>[number];

/** Admission and the DaemonSet controller add tolerations for these taints. */
const AUTOMATIC_TOLERATION = /^node\.kubernetes\.io\//;

const nodeTermText = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string =>
  [...matchExpressions, ...matchFields]
    .map(({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`)
    .join(', ');
const podTermText = ({ labelSelector, topologyKey }: PodTerm): string => `${formatLabelSelector(labelSelector)} (${topologyKey})`;
const required = (rules: PodRules = {}) => rules.requiredDuringSchedulingIgnoredDuringExecution?.map(podTermText);
const preferred = (rules: PodRules = {}) =>
  rules.preferredDuringSchedulingIgnoredDuringExecution?.map(({ podAffinityTerm }) => podTermText(podAffinityTerm));

/** Returns phrases such as "selects `disk=ssd`". */
export function needsOf(pod: PodObject): string[] {
  const texts = controlPlaneSceneTexts().scheduling;
  const { nodeSelector = {}, affinity = {}, topologySpreadConstraints, priorityClassName } = pod.spec;
  const { nodeAffinity, podAffinity, podAntiAffinity } = affinity;
  const resources = new Set(['cpu', 'memory', ...Object.keys(podTotals(pod.spec, 'requests'))]);
  const needs: Record<keyof typeof texts.needs, readonly string[] | undefined> = {
    requests: [...resources].flatMap((name) => (requestOf(pod, name) > 0 ? `${name}=${amountText(name, requestOf(pod, name))}` : [])),
    selects: Object.entries(nodeSelector).map((label) => label.join('=')),
    requires: nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms.map(nodeTermText),
    prefers: nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.map(({ preference }) => nodeTermText(preference)),
    tolerates: pod.spec.tolerations
      ?.filter(({ key = '' }) => !AUTOMATIC_TOLERATION.test(key))
      .map(({ key, value, effect }) => `${key || texts.everyTaint}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`),
    near: required(podAffinity),
    apart: required(podAntiAffinity),
    ratherNear: preferred(podAffinity),
    ratherApart: preferred(podAntiAffinity),
    spreads: topologySpreadConstraints?.map(({ topologyKey, maxSkew }) => `${topologyKey} (maxSkew ${maxSkew})`),
    priority: priorityClassName ? [priorityClassName] : [],
  };
  const phrases = Object.entries(needs).flatMap(([need, values = []]) => {
    const list = values.map((value) => asCode(value || '{}')).join(need === 'requires' ? ` ${texts.or} ` : ', ');
    return list ? `${texts.needs[need as keyof typeof needs]} ${list}` : [];
  });
  const { schedulerName = 'default-scheduler' } = pod.spec;
  if (schedulerName !== 'default-scheduler') phrases.push(asCode(`schedulerName: ${schedulerName}`));
  return [...(needs.requests?.length ? [] : [texts.noRequests]), ...phrases];
}

/** Returns the keys of the node labels that each filter reads for this pod. */
export function labelKeysOf(pod: PodObject): Readonly<Record<string, readonly string[]>> {
  const { nodeSelector = {}, affinity = {}, topologySpreadConstraints = [] } = pod.spec;
  const { nodeAffinity = {}, podAffinity, podAntiAffinity } = affinity;
  const terms = [
    ...(nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []),
    ...(nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ preference }) => preference),
  ];
  const topologyKeys = (all: readonly Pick<PodTerm, 'topologyKey'>[]): string[] => [...new Set(all.map(({ topologyKey }) => topologyKey))];
  return {
    NodeAffinity: [
      ...new Set([...Object.keys(nodeSelector), ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key))]),
    ],
    PodTopologySpread: topologyKeys(topologySpreadConstraints),
    InterPodAffinity: topologyKeys(
      [podAffinity, podAntiAffinity].flatMap((rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ),
  };
}

/**
 * Whether the pod was created with `spec.nodeName` already set. Only then does the field have a field manager, because the scheduler's
 * Binding records none.
 */
export const isPreassigned = (pod: PodObject): boolean => isManagedField(pod, 'spec.nodeName');
