/** cloud-node-controller adds the providerID and the instance's labels to a new Node, and removes its `uninitialized` taint. */
import type { Node } from '#api';
import { isConflict } from '#apimachinery';
import { resources, watchObjects, type Controller } from '#client';
import type { Cloud } from './cloud-api.ts';
import { hasTaint, instanceNameOf, providerIdOf, taintsWithout, reportRouteCondition } from './cloud-nodes.ts';

const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';

/**
 * Whether the Node still needs initializing: it has the `uninitialized` taint, or the kubelet's annotation but no providerID. The taint
 * alone isn't enough, because kubeadm's mark-control-plane phase replaces the Node's taints.
 */
const waitsForCloud = (node: Node): boolean =>
  hasTaint(node, UNINITIALIZED) || (!node.spec?.providerID && 'alpha.kubernetes.io/provided-node-ip' in (node.metadata.annotations ?? {}));

/** Creates the controller. With `hasRoutes`, it marks a new Node as NetworkUnavailable until the Node's route exists. */
export const cloudNodeController = (hasRoutes: boolean): Controller<Cloud> => ({
  name: 'cloud-node-controller',
  workers: 1,
  build(context) {
    const { client, informers, events, telemetry, settings: cloud } = context;
    const nodes = informers.informer(resources.nodes);
    return {
      watches: [watchObjects(nodes, (node) => (waitsForCloud(node) ? [node.metadata.name] : []))],
      async reconcile(name) {
        const cached = nodes.lister.get(name);
        if (!cached || !waitsForCloud(cached)) return;
        const instance = (await cloud.list('instances')).find((each) => each.name === instanceNameOf(cached));
        if (!instance) throw new Error(`failed to get instance metadata for node ${name}: instance not found`);
        let node = await client.get(resources.nodes, name);
        if (!waitsForCloud(node)) return;
        if (hasRoutes) node = await reportRouteCondition(context, node, 'none');
        const labels = {
          'beta.kubernetes.io/instance-type': instance.type,
          'failure-domain.beta.kubernetes.io/region': instance.region,
          'failure-domain.beta.kubernetes.io/zone': instance.zone,
          'node.kubernetes.io/instance-type': instance.type,
          'topology.kubernetes.io/region': instance.region,
          'topology.kubernetes.io/zone': instance.zone,
        };
        try {
          await client.patch(resources.nodes, name, undefined, 'merge', {
            metadata: { labels, resourceVersion: node.metadata.resourceVersion },
            spec: { providerID: node.spec?.providerID || providerIdOf(instance), taints: taintsWithout(node, UNINITIALIZED) },
          });
        } catch (error) {
          // Ignore a conflict. Conflicts are common on a new Node, and the conflicting change requeues the Node.
          if (isConflict(error)) return;
          throw error;
        }
        telemetry.log('info', `Successfully initialized node ${name} with cloud provider`);
        events.event(node, 'Normal', 'Synced', 'Node synced successfully');
      },
    };
  },
});
