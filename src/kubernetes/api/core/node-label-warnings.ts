// Warnings about selectors that use deprecated node labels (api/node/util.go).
import { path, type FieldPath } from '#apimachinery';
import type { NodeSelectorTerm } from '../types.ts';

const renamed: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
};

/** Returns the advice for a deprecated node label, or undefined for any other. */
export const renamedNodeLabel = (key: string): string | undefined => renamed[key];

/** Warnings about one term of a node selector at `at`. */
export function nodeSelectorTermWarnings(term: NodeSelectorTerm, at: FieldPath = path()): string[] {
  return (term.matchExpressions ?? []).flatMap(({ key }, index) => {
    const text = renamed[key];
    return text ? [`${at.child('matchExpressions').index(index).child('key').toString()}: ${key} is ${text}`] : [];
  });
}
