/**
 * The resourceclaim-controller creates a pod's ResourceClaims from their templates. The pod owns them, so they're deleted with it.
 * The real one also releases allocated devices, which the lab doesn't have.
 */
import type { Pod, ResourceClaim, ResourceClaimTemplate } from '#api';
import { isControlledBy, newControllerRef, objectKey } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import type { Release } from '#releases';
import { errorMessage } from '#stdlib';
import type { ManagerController } from './manager/settings.ts';

const POD_CLAIM_NAME = 'resource.kubernetes.io/pod-claim-name';

const missingClaims = ({ metadata, spec, status }: Pod) =>
  (spec?.resourceClaims ?? []).filter(
    ({ name, resourceClaimTemplateName }) =>
      resourceClaimTemplateName && !metadata.deletionTimestamp && !status?.resourceClaimStatuses?.some((each) => each.name === name),
  );

function claimOf(pod: Pod, name: string, { spec: template }: ResourceClaimTemplate, release: Release): ResourceClaim {
  const { blockOwnerDeletion, ...owner } = newControllerRef(pod);
  const metadata = {
    name: '',
    generateName: `${pod.metadata.name}-${name}-`,
    namespace: pod.metadata.namespace,
    labels: template.metadata?.labels,
    annotations: { ...template.metadata?.annotations, [POD_CLAIM_NAME]: name },
    ownerReferences: [release.has('claimsDoNotBlockDeletion') ? owner : { ...owner, blockOwnerDeletion }],
  };
  return { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec: template.spec } as ResourceClaim;
}

export const resourceClaimController: ManagerController = defineController({
  name: 'resourceclaim-controller',
  account: 'resource-claim-controller',
  eventSource: 'resource_claim',
  since: 'DynamicResourceAllocation',
  workers: 5,
  build({ client, informers, events, settings }) {
    const pods = informers.informer(resources.pods);
    const templates = informers.informer(resources.resourceclaimtemplates);
    const provide = async (pod: Pod, name: string, templateName: string): Promise<ResourceClaim> => {
      const { namespace = '' } = pod.metadata;
      // List the claims from the API server, because an earlier pass may have created one that a cache doesn't show yet.
      const { items } = await client.list(resources.resourceclaims, { namespace });
      const known = items.find((claim) => isControlledBy(claim, pod) && claim.metadata.annotations?.[POD_CLAIM_NAME] === name);
      if (known) return known;
      const template = templates.lister.get(`${namespace}/${templateName}`);
      if (template) return client.create(resources.resourceclaims, claimOf(pod, name, template, settings.release));
      throw new Error(`resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`);
    };
    const keysOf = (pod: Pod): string[] => (missingClaims(pod).length > 0 ? [objectKey(pod)] : []);
    return {
      watches: [
        watchObjects(pods, keysOf),
        watchObjects(templates, ({ metadata }) => pods.lister.inNamespace(metadata.namespace ?? '').flatMap(keysOf)),
      ],
      async reconcile(key) {
        const pod = pods.lister.get(key);
        if (!pod) return;
        for (const { name, resourceClaimTemplateName } of missingClaims(pod)) {
          const claim = await provide(pod, name, resourceClaimTemplateName!).catch((error: unknown) => {
            events.event(pod, 'Warning', 'FailedResourceClaimCreation', `PodResourceClaim ${name}: ${errorMessage(error)}`);
            throw error;
          });
          const status = { resourceClaimStatuses: [{ name, resourceClaimName: claim.metadata.name }] };
          await client.patch(resources.pods, pod.metadata.name, pod.metadata.namespace, 'strategic', { status }, { subresource: 'status' });
        }
      },
    };
  },
});
