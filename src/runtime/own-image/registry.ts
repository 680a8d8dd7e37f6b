/** The registry lab.local. Its images all have the same files; the definition, which the kubelet brings along to a pull, is their configuration. */
import { RpcError } from '#host';
import type { Image, ResolvedImage } from '../image.ts';
import { repositoryOf, type ImageReference } from '../reference.ts';
import { userland } from '../userland.ts';
import { application } from './application.ts';
import { problemsOf, variablesOf, type Definition } from './definition.ts';

const REGISTRY = 'lab.local';

/** An own image without its definition; undefined for other registries. */
export function ownImage(reference: ImageReference): Image | undefined {
  const { registry, tag = 'latest', digest } = reference;
  if (registry !== REGISTRY) return undefined;
  return {
    repository: repositoryOf(reference),
    releases: [{ version: tag, tags: [tag], ...(digest === undefined ? {} : { digest }) }],
    sizeBytes: 8_388_608,
    cmd: ['/app'],
    uid: 1000,
    usage: { cpuMillis: 0, memoryBytes: 0 },
    programs: userland({ system: 'alpine', with: ['curl'], own: { '/app': application } }),
  };
}

/** An own image as defined, with digests that follow the definition; any other as it is. Throws RpcError where the definition is bad or missing. */
export function asDefined(resolved: ResolvedImage, definition: Definition | undefined): ResolvedImage {
  const { image, release } = resolved;
  if (!image.repository.startsWith(`${REGISTRY}/`)) return resolved;
  if (!definition) throw new RpcError('NotFound', `${image.repository}: images of ${REGISTRY} are pulled only by a kubelet, for a pod`);
  const problems = problemsOf(definition);
  if (problems) throw new RpcError('Unknown', `its ConfigMap is invalid: ${problems}`);
  return { image, release: { ...release, version: JSON.stringify(definition), env: variablesOf(definition) } };
}
