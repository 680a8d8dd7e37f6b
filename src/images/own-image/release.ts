/** Applies a user's image definition, which the kubelet sends with each pull from lab.local, to that registry's base image. */
import type { ImageDefinition, Release } from '#containerd/oci';
import { RpcError } from '#host';
import { problemsOf, variablesOf } from './definition.ts';

export const REGISTRY = 'lab.local';

/** Returns the release for a definition, which determines its digests. Throws RpcError if the definition is invalid or missing. */
export function definedRelease(repository: string, release: Release, definition: ImageDefinition | undefined): Release {
  if (!definition) throw new RpcError('NotFound', `${repository}: images of ${REGISTRY} are pulled only by a kubelet, for a pod`);
  const problems = problemsOf(definition);
  if (problems) throw new RpcError('Unknown', `its ConfigMap is invalid: ${problems}`);
  return { ...release, version: JSON.stringify(definition), env: variablesOf(definition) };
}
