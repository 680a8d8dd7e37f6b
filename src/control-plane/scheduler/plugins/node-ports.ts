/** NodePorts: rejects nodes where a requested host port is in use for the same address and protocol. */
import { hasHostPortConflict, type Pod } from '#api';
import { unschedulable, type Plugin } from '../framework.ts';

export function nodePorts(): Plugin {
  return {
    name: 'NodePorts',
    interests: [
      {
        resource: 'AssignedPod',
        actions: ['Delete'],
        hint: (pod, event) => hasHostPortConflict(pod, [event.object as Pod]),
      },
      { resource: 'Node', actions: ['Add'] },
    ],
    filter(_state, pod, node) {
      return hasHostPortConflict(pod, node.pods) ? unschedulable("node(s) didn't have free ports for the requested pod ports") : undefined;
    },
  };
}
