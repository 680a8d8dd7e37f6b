/** DefaultBinder: assigns a pod to its node through the pods/binding subresource. */
import type { Binding } from '#api';
import { resources, type Resource } from '#client';
import { errorMessage } from '#stdlib';
import type { Handle, Plugin } from '../framework.ts';

export function defaultBinder({ client }: Handle): Plugin {
  return {
    name: 'DefaultBinder',
    async bind(_state, pod, nodeName) {
      const { name, namespace, uid } = pod.metadata;
      const binding: Binding = {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name, ...(namespace && { namespace }), ...(uid && { uid }) },
        target: { kind: 'Node', name: nodeName },
      };
      try {
        await client.create(resources.pods as unknown as Resource<Binding>, binding, { subresource: 'binding' });
        return undefined;
      } catch (error) {
        return { code: 'Error', reasons: [errorMessage(error)] };
      }
    },
  };
}
