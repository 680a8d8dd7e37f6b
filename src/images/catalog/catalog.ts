/**
 * Resolves image references against the catalog of all images that the lab knows. It replaces Docker Hub, registry.k8s.io and other
 * registries.
 */
import { RpcError, type Crypto, type Files, type Importer } from '#host';
import {
  formatReference,
  isUnpublished,
  manifestDigest,
  parseReference,
  repositoryOf,
  type Catalog,
  type CustomImage,
  type Image,
  type ImageReference,
  type ImageSources,
  type Release,
  type ResolvedImage,
} from '#containerd/oci';
import type { CatalogImage, ImageVariant } from './catalog-image.ts';
import { layerEntries } from './layer.ts';
import { isPrivate, isRegistry, servedReference } from './registries.ts';
import { allReleases, releaseOfTag } from './version-lines.ts';

/** Makes an image that the catalog doesn't list. `find` resolves its base image. */
export type AssembleImage = (reference: ImageReference, custom: CustomImage, find: (reference: string) => ResolvedImage) => ResolvedImage;

export interface CatalogOptions {
  readonly sources?: ImageSources | undefined;
  readonly assemble?: AssembleImage;
  /** Returns a generic placeholder image for a repository that isn't in the catalog. */
  readonly fallback?: (reference: ImageReference) => CatalogImage | undefined;
  /** More images, in parts that are loaded one after another until the requested image is found. Only the last part may have `fallback` and `assemble`. */
  readonly lazy?: readonly Importer<{ readonly images: readonly CatalogImage[] } & Pick<CatalogOptions, 'fallback' | 'assemble'>>[];
}

function unresolved(code: 'Unknown' | 'NotFound', reference: ImageReference, cause: string): RpcError {
  const name = formatReference(reference);
  return new RpcError(code, `failed to pull and unpack image "${name}": failed to resolve reference "${name}": ${cause}`);
}

const notFound = (reference: ImageReference): RpcError => unresolved('NotFound', reference, `${formatReference(reference)}: not found`);

/** The error for a missing or private repository, which registries don't tell apart. */
const accessDenied = (reference: ImageReference): RpcError =>
  unresolved(
    'Unknown',
    reference,
    'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
  );

function unknownRepository(reference: ImageReference): RpcError {
  if (reference.registry === 'docker.io') return accessDenied(reference);
  const [host = '', port = '443'] = reference.registry.split(':');
  if (isRegistry(host)) return notFound(reference);
  const isLocal = host === 'localhost' || host === '127.0.0.1';
  const url = `${isLocal ? 'http' : 'https'}://${reference.registry}/v2/${reference.path}/manifests/${reference.digest ?? reference.tag}`;
  const problem = isLocal ? `dial tcp 127.0.0.1:${port}: connect: connection refused` : `dial tcp: lookup ${host}: no such host`;
  return unresolved('Unknown', reference, `failed to do request: Head "${url}": ${problem}`);
}

/** Finds a release by tag or digest. If both are given, the tag wins, because the lab doesn't know the real digests. */
function releaseOf(image: CatalogImage, { tag, digest }: ImageReference, crypto: Crypto): Release | undefined {
  const tagged =
    tag === undefined
      ? undefined
      : (image.releases.find(({ tags }) => tags.includes(tag)) ?? (image.versions && releaseOfTag(tag, image.versions)));
  if (digest === undefined) return tagged;
  if (tagged) return { ...tagged, digest };
  const hasDigest = (release: Release): boolean => manifestDigest(crypto, { image, release }) === digest;
  const listed = image.releases.find(hasDigest);
  if (listed || !image.versions) return listed;
  for (const release of allReleases(image.versions)) if (hasDigest(release)) return release;
  return undefined;
}

function referenceOf(text: string): ImageReference {
  try {
    return parseReference(text);
  } catch (error) {
    throw new RpcError('InvalidArgument', `failed to parse image reference "${text}": ${(error as Error).message}`);
  }
}

/** The size of the cache of resolved references. */
const RESOLVED_MAX = 256;
/** The size of the cache of custom images, which hold their layers. */
const ASSEMBLED_MAX = 16;

/** Creates a catalog. If two images have the same repository, the later one wins. */
export function createCatalog(images: readonly CatalogImage[], options: CatalogOptions = {}): Catalog {
  const { sources, lazy = [] } = options;
  let { fallback, assemble } = options;
  const byRepository = new Map(images.map((image) => [image.repository, image]));
  const unloaded = new Set(lazy);
  const variants = new Map<ImageVariant, Image>();
  const layers = new Map<string, Files>();
  const resolved = new Map<string, ResolvedImage>();
  const assembled = new Map<string, ResolvedImage>();
  const lookUp = (text: string, crypto: Crypto): ResolvedImage => {
    const reference = referenceOf(text);
    const served = servedReference(reference);
    if (isPrivate(repositoryOf(served))) throw accessDenied(reference);
    const image = byRepository.get(repositoryOf(served)) ?? fallback?.(served);
    if (!image) throw unknownRepository(reference);
    const release = releaseOf(image, reference, crypto);
    if (!release) throw notFound(reference);
    const variant = image.variants?.find(({ versions }) => versions.test(release.version));
    if (!variant) return { image, release };
    const varied = variants.get(variant) ?? { ...image, ...variant.differs };
    variants.set(variant, varied);
    return { image: varied, release };
  };
  const lookUpCustom = (text: string, crypto: Crypto, custom: CustomImage): ResolvedImage => {
    const reference = referenceOf(text);
    if (!custom.built && isUnpublished(custom.settings)) throw notFound(reference);
    const key = JSON.stringify([text, custom.built?.id, custom.settings]);
    const known = assembled.get(key) ?? assemble!(reference, custom, (base) => lookUp(base, crypto));
    if (assembled.size >= ASSEMBLED_MAX) assembled.clear();
    assembled.set(key, known);
    return known;
  };
  return {
    sources,
    async prepare(text, load, custom) {
      for (const part of unloaded) {
        if (!custom && byRepository.has(repositoryOf(servedReference(referenceOf(text))))) return;
        const more = await load(part).catch((error: unknown) => {
          throw unresolved('Unknown', referenceOf(text), `failed to do request: ${String(error)}`);
        });
        if (!unloaded.delete(part)) continue;
        // Images that are already loaded take precedence.
        for (const image of [...more.images, ...byRepository.values()]) byRepository.set(image.repository, image);
        ({ fallback, assemble } = more);
      }
    },
    layer({ image, release }, unpack) {
      const key = `${image.repository} ${release.version}`;
      const known = layers.get(key) ?? unpack(layerEntries({ image, release }));
      layers.set(key, known);
      return known;
    },
    resolve(text, crypto, custom) {
      if (custom) return lookUpCustom(text, crypto, custom);
      const known = resolved.get(text) ?? lookUp(text, crypto);
      if (resolved.size >= RESOLVED_MAX) resolved.clear();
      resolved.set(text, known);
      return known;
    },
  };
}
