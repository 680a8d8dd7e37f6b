import { applyDefaults, beforeCreate, decodeObject, kinds, type Kind, type StrategyContext } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';

export const context = { release: releaseNamed(CURRENT), nowMs: 0, newUid: () => 'uid-1' } as StrategyContext;
export const kindNamed = (name: string): Kind => kinds.find(({ kind }) => kind === name)!;
export const decoded = (kind: Kind, body: unknown): KubeObject => applyDefaults(kind, decodeObject(kind, body).object, context.release);

export function create(name: string, spec: object): { object: KubeObject; fields: string[] } {
  const kind = kindNamed(name);
  const object = decoded(kind, { metadata: { name: 'web', namespace: 'default', resourceVersion: '1', labels: { app: 'web' } }, spec });
  return { object, fields: beforeCreate(kind, object, context).map(({ field }) => field) };
}

export const pod = (spec: object = {}, container: object = {}): object => ({
  containers: [{ name: 'app', image: 'nginx', ...container }],
  ...spec,
});
export const workload = (spec: object = pod()): object => ({
  selector: { matchLabels: { app: 'web' } },
  template: { metadata: { labels: { app: 'web' } }, spec },
});
