/** PodResizeValidator: refuses a resize that could never fit on the pod's node, so that it doesn't stay pending as Infeasible. */
import { kindByGroupKind, storageKey, type Node, type Pod } from '#api';
import { podRequest, resourceAmount } from '#rules';
import { refuse, type AdmissionPlugin } from './plugin.ts';

const nodes = kindByGroupKind('', 'Node')!;

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  isOnByDefault: true,
  resources: ['pods'],
  since: 'refusesInfeasibleResizes',
  async validate(attributes, core) {
    const { kind, subresource, object, old } = attributes;
    if (kind.group !== '' || subresource !== 'resize') return;
    const pod = object as Pod;
    const nodeName = pod.spec?.nodeName;
    if (!nodeName || pod.metadata.generation === old?.metadata.generation) return;
    const node = core.caches.of(nodes).get(storageKey(nodes, nodeName))?.object as Node | undefined;
    if (!node) throw refuse(attributes, `node "${nodeName}" not found`);
    const refusal = (detail: string, reason: string): Error => {
      const error = refuse(attributes, detail);
      error.status.details = { ...error.status.details, causes: [{ reason }] };
      return error;
    };
    const os = node.metadata.labels?.['kubernetes.io/os'] ?? 'linux';
    if (os !== 'linux') throw refusal(`pod resize is only supported on linux nodes, node "${nodeName}" is "${os}"`, 'UnsupportedPlatform');
    const lacking = ['cpu', 'memory'].flatMap((name) => {
      const [requested, allocatable] = [podRequest(pod, name), resourceAmount(name, node.status?.allocatable?.[name])];
      return requested > allocatable ? [`${name}, requested: ${requested}, allocatable: ${allocatable}`] : [];
    });
    if (lacking.length > 0) throw refusal(`node didn't have enough allocatable resources: ${lacking.join('; ')}`, 'NodeCapacity');
  },
};
