/** Stored pods, and a count of what a cache is charged for. */
import { kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import type { ServerCosts } from '../../../../../src/control-plane/apiserver/costs/server-costs.ts';
import { StoredVersion } from '../../../../../src/control-plane/apiserver/watch-cache/version.ts';

export const podKind = kindOf('v1', 'Pod')!;

/** Builds etcd's entry for `namespace/name`. */
export function storedPod(path: string, nodeName?: string, modRevision = 1) {
  const [namespace, name] = path.split('/');
  return { key: `/registry/pods/${path}`, value: JSON.stringify({ metadata: { namespace, name }, spec: { nodeName } }), modRevision };
}

export const podVersion = (path: string, nodeName?: string): StoredVersion =>
  new StoredVersion(podKind, storedPod(path, nodeName), false, releaseNamed(CURRENT));

export function countCosts(): ServerCosts & { objects: number } {
  const costs = { objects: 0, cached: (count: number) => void (costs.objects += count) };
  return costs as unknown as ServerCosts & { objects: number };
}
