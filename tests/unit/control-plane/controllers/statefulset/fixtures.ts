/** StatefulSets with their pods, claims and revisions. */
import type { Pod, StatefulSet } from '#api';
import type { KubeObject } from '#apimachinery';
import { podTemplateHash } from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { objectOf, podOf, selector, templateOf, type Fields, type PodState } from '../workloads/bench.ts';

/** The name of the revision with this image. */
export const revisionName = (image: string): string => `web-${podTemplateHash(templateOf(image))}`;
export const NEW = revisionName('nginx:2');
export const OLD = revisionName('nginx:1');
export const PARALLEL = { podManagementPolicy: 'Parallel' };
export const WITH_CLAIM = { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }] };
export const partitioned = (partition: number) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } } });

export const setOf = (spec: object = {}, fields: Fields = {}): StatefulSet =>
  objectOf<StatefulSet>('statefulsets', 'web', { spec: { replicas: 3, selector, template: templateOf('nginx:2'), ...spec }, ...fields });

export const replica = (ordinal: number | string, state: PodState = 'Ready', fields: Fields = {}): Pod =>
  podOf(`web-${ordinal}`, state, { owner: setOf(), labels: { app: 'web', 'controller-revision-hash': NEW }, ...fields });
export const outdated = { labels: { app: 'web', 'controller-revision-hash': OLD } };

/** The ControllerRevision of the image nginx:REVISION. */
export function revisionOf(revision: number, owner: KubeObject = setOf()): KubeObject {
  const template = templateOf(`nginx:${revision}`);
  const labels = { 'controller.kubernetes.io/hash': podTemplateHash(template) };
  const object = objectOf('controllerrevisions', revisionName(`nginx:${revision}`), { owner, labels });
  return Object.assign(object, { revision, data: { spec: { template: { ...template, $patch: 'replace' } } } });
}
