// Pod-level requests and limits (`spec.resources`), which override the totals of the pod's containers.
import { compareQuantity, formatQuantity, parseQuantity } from '#apimachinery';
import type { Release } from '#releases';
import { appAndInitContainers, containerTotals } from '#rules';
import type { PodSpec, ResourceRequirements } from '../types.ts';

export const isPodLevelResource = (name: string): boolean => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');

export const hasPodResources = (spec: PodSpec | undefined): boolean =>
  Object.keys({ ...spec?.resources?.requests, ...spec?.resources?.limits }).some(isPodLevelResource);

/**
 * Defaults the pod-level resources. If the pod has limits, a missing request becomes its containers' total, or else the limit. Missing huge
 * page limits come from its containers.
 */
export function defaultPodResources(spec: PodSpec): void {
  const { resources } = spec;
  if (!resources?.limits && !resources?.requests) return;
  for (const [name, total] of Object.entries(containerTotals(spec, 'limits')))
    if (name.startsWith('hugepages-') && !resources.requests?.[name]) (resources.limits ??= {})[name] ??= formatQuantity(total);
  if (resources.limits) defaultRequests(spec, resources);
}

function defaultRequests(spec: PodSpec, resources: ResourceRequirements): void {
  for (const [name, total] of Object.entries(containerTotals(spec, 'requests')))
    if (name === 'cpu' || name === 'memory') (resources.requests ??= {})[name] ??= formatQuantity(total);
  for (const [name, limit] of Object.entries(resources.limits ?? {}))
    if (isPodLevelResource(name)) (resources.requests ??= {})[name] ??= limit;
}

/**
 * Newer releases default the pod-level resources after admission, and also if the pod has only requests. A missing limit then becomes the
 * containers' total, if each of them has one.
 */
export function completePodResources(spec: PodSpec | undefined, release: Release): void {
  if (!spec?.resources || !hasPodResources(spec) || !release.has('PodLevelResourcesFixDefaulting')) return;
  const { resources } = spec;
  defaultPodResources(spec);
  defaultRequests(spec, resources);
  for (const [name, total] of Object.entries(containerTotals(spec, 'limits'))) {
    const request = resources.requests?.[name];
    if (request === undefined || appAndInitContainers(spec).some((each) => each.resources?.limits?.[name] === undefined)) continue;
    (resources.limits ??= {})[name] ??= compareQuantity(parseQuantity(request), total) > 0 ? request : formatQuantity(total);
  }
}
