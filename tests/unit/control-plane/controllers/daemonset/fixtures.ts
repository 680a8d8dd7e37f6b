/** DaemonSets with their nodes and pods. */
import type { DaemonSet, Node, Pod } from '#api';
import { podTemplateHash } from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { objectOf, podOf, selector, templateOf, type Fields, type PodState } from '../workloads/bench.ts';

/** The hash of the default template. */
export const HASH = podTemplateHash(templateOf());

export const daemonSetOf = (spec: object = {}, fields: Fields = {}): DaemonSet =>
  objectOf<DaemonSet>('daemonsets', 'web', { spec: { selector, template: templateOf(), ...spec }, ...fields });
export const rolling = (rollingUpdate: object) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });

/** A node, with a taint if `effect` is given. */
export const nodeOf = (name: string, effect?: string, fields: Fields = {}): Node =>
  objectOf<Node>('nodes', name, { spec: effect ? { taints: [{ key: 'special', effect }] } : {}, ...fields });

/** A pod named `NODE-SUFFIX`, such as `a-old`. It has the current template if the suffix starts with `new`. */
export function daemonOf(name: string, state: PodState = 'Ready', fields: Fields = {}): Pod {
  const [nodeName, suffix = ''] = name.split('-');
  const labels = { app: 'web', 'controller-revision-hash': suffix.startsWith('new') ? HASH : 'old' };
  return podOf(name, state, { owner: daemonSetOf(), labels, spec: { nodeName }, ...fields });
}
