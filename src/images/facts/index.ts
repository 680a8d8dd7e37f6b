/**
 * A table of what the most common real images contain and need. Simulated images take their configuration from it, and the generic
 * replacements in ../stand-in check manifests against it. Import it only lazily, so that it stays out of a node's boot code.
 */
import { parseReference, repositoryOf } from '#containerd/oci';
import { servedReference } from '../catalog/registries.ts';
import { BITNAMI } from './bitnami.ts';
import { DATABASES } from './databases.ts';
import type { FactsTable, ImageFacts } from './image-facts.ts';
import { SAMPLES } from './samples.ts';
import { SERVICES } from './services.ts';
import { SYSTEMS } from './systems.ts';
import { WEB_SERVERS } from './web-servers.ts';

export type { ImageFacts };

export const IMAGE_FACTS: FactsTable = Object.freeze({ ...SYSTEMS, ...WEB_SERVERS, ...DATABASES, ...BITNAMI, ...SERVICES, ...SAMPLES });

/** Rewrites an image's alternative names to the name that the table uses. */
const ALIASES: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/^docker\.io\//, ''],
  [/^quay\.io\/prometheus\//, 'prom/'],
  [/^(quay\.io(?=\/minio\/)|ghcr\.io(?=\/(stefanprodan|mendhak)\/))\//, ''],
  [/^(docker\.elastic\.co\/\w+|elastic|phpmyadmin|fluent)\//, 'library/'],
  [/^us-central1-docker\.pkg\.dev\/(google-samples|online-boutique-ci)\//, 'gcr.io/google-samples/'],
  [/^kodekloud\/(?=examplevotingapp_)/, 'dockersamples/'],
  [/(?<=bookinfo-(reviews|ratings|details))-v[23]$/, '-v1'],
];

/** Returns the facts about one tag of a repository such as `docker.io/library/nginx`, or undefined if the table has no row for it. */
function factsOfRepository(repository: string, tag = 'latest'): ImageFacts | undefined {
  const name = ALIASES.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), repository);
  if (!Object.hasOwn(IMAGE_FACTS, name)) return undefined;
  const row = IMAGE_FACTS[name]!;
  return (row.variants ?? []).reduce((facts, [pattern, differs]) => (pattern.test(tag) ? { ...facts, ...differs } : facts), row);
}

/** Returns the facts about an image as a manifest names it. Returns undefined if the table has no row for it, or if the name is invalid. */
export function imageFactsOf(image: string): ImageFacts | undefined {
  let reference;
  try {
    reference = servedReference(parseReference(image));
  } catch {
    // Ignore an invalid name here, because the image pull reports it.
    return undefined;
  }
  return factsOfRepository(repositoryOf(reference), reference.tag);
}
