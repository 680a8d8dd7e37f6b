/** Finds the image names that look like mistakes. A private image, whatever its tag, or a version that is newer than the lab, isn't one. */
import { parseReference, repositoryOf, type Catalog } from '#containerd/oci';
import { nodeCatalog } from '#cluster';
import { isKnownRepository, isNearMiss, isNonexistentName, isNonexistentTag } from '#images';

/** Matches tags such as `v3.11.3` and `8.4-alpine`, but not `1.277` or `99.9`. */
const PLAUSIBLE_VERSION = /^v?(?!99)\d\d?(\.(?!99)\d\d?){0,3}(-[\w.-]+)?$/;
/** Matches a commit hash or a date in a tag, as in `main-4f999ab` and `jammy-20240111`. */
const HASH_OR_DATE = /(^|[-._v])g?[\da-f]{7,}($|[-._])/;
/** A tag that a repository has only if the lab accepts any tag for it. */
const ARBITRARY_TAG = 'arbitrary';

/** `invalid` is a name that can't be parsed. A registry that refuses, or can't be reached, leaves it `unknown` whether the image exists. */
type Pull = 'pulled' | 'invalid' | 'notFound' | 'unknown';

async function tryPull(catalog: Catalog, image: string): Promise<Pull> {
  try {
    await catalog.prepare?.(image, (load) => load());
    catalog.resolve(image, undefined as never);
    return 'pulled';
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (code === 'InvalidArgument') return 'invalid';
    if (code === 'NotFound') return 'notFound';
    if (code === 'Unknown') return 'unknown';
    throw error;
  }
}

/** Whether a public repository could have a tag that the lab doesn't know. */
function isPlausibleTag(tag: string): boolean {
  if (isNonexistentTag(tag)) return false;
  return PLAUSIBLE_VERSION.test(tag) || HASH_OR_DATE.test(tag);
}

async function isMistake(catalog: Catalog, image: string): Promise<boolean> {
  // Only a digest needs cryptography, and it makes no difference to whether a repository exists.
  const withoutDigest = image.split('@')[0]!;
  const pull = await tryPull(catalog, withoutDigest);
  if (pull === 'pulled') return false;
  if (pull === 'invalid') return true;
  const reference = parseReference(withoutDigest);
  const repository = repositoryOf(reference);
  if (isNearMiss(repository) || isNonexistentName(repository)) return true;
  if (pull === 'unknown') return false;
  const isPublic = isKnownRepository(repository) || (await tryPull(catalog, `${repository}:${ARBITRARY_TAG}`)) !== 'pulled';
  return isPublic && !isPlausibleTag(reference.tag ?? 'latest');
}

export async function mistakenImages(images: readonly string[], kubernetesVersion: string): Promise<string[]> {
  const catalog = nodeCatalog(kubernetesVersion);
  const mistaken: string[] = [];
  for (const image of new Set(images)) if (await isMistake(catalog, image)) mistaken.push(image);
  return mistaken;
}
