/** Builds the `involvedObject` for an Event about a node. It has a name and UID, but no resource version. */
import type { Node, ObjectReference } from '#api';

export function nodeReference(node: Node): ObjectReference {
  return { apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid ?? node.metadata.name, namespace: '' };
}
