/** TaintNodesByCondition: gives a new Node the not-ready taint, so pods aren't scheduled there before it's ready. */
import type { Node } from '#api';
import { targetsResource, type AdmissionPlugin } from './plugin.ts';

const notReady = 'node.kubernetes.io/not-ready';

export const taintNodesByCondition: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  isOnByDefault: true,
  resources: ['nodes'],
  async admit(attributes) {
    if (attributes.operation !== 'CREATE' || !targetsResource(attributes, '', 'nodes')) return;
    const node = attributes.object as Node;
    const taints = node.spec?.taints ?? [];
    if (taints.some((taint) => taint.key === notReady && taint.effect === 'NoSchedule')) return;
    node.spec = { ...node.spec, taints: [...taints, { key: notReady, effect: 'NoSchedule' }] };
  },
};
