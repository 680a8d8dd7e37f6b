/** replicationcontroller-controller: runs the ReplicaSet logic for ReplicationControllers, whose selector is a plain label map. */
import { nothing, selectorFromMap } from '#apimachinery';
import { defineController, resources } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { keepReplicas } from './replicaset/keep-replicas.ts';

export const replicationControllerController: ManagerController = defineController({
  name: 'replicationcontroller-controller',
  account: 'replication-controller',
  workers: 5,
  build: (context) =>
    keepReplicas(context, resources.replicationcontrollers, ({ spec }) => {
      const labels = (spec?.selector ?? {}) as Record<string, string>;
      return Object.keys(labels).length ? selectorFromMap(labels) : nothing();
    }),
});
