/** The base image for the user-defined images in the registry lab.local, which all have the same files. */
import { repositoryOf, type ImageReference } from '#containerd/oci';
import type { CatalogImage } from '../catalog/catalog-image.ts';
import { userland } from '../base/userland.ts';
import { application } from './application.ts';
import { definedRelease, REGISTRY } from './release.ts';

/** Returns the base image for a reference to lab.local, or undefined for another registry. Its definition is applied during the pull. */
export function ownImage(reference: ImageReference): CatalogImage | undefined {
  const { registry, tag = 'latest', digest } = reference;
  if (registry !== REGISTRY) return undefined;
  const repository = repositoryOf(reference);
  return {
    repository,
    releases: [{ version: tag, tags: [tag], ...(digest !== undefined && { digest }) }],
    applyDefinition: (release, definition) => definedRelease(repository, release, definition),
    sizeBytes: 8_388_608,
    cmd: ['/app'],
    uid: 1000,
    usage: { cpuMillis: 0, memoryBytes: 0 },
    programs: userland({ system: 'alpine', with: ['curl'], own: { '/app': application } }),
  };
}
