/** The CRI's image service. It pulls images from the catalog, with a delay that depends on their size. */
import { RpcError, type Clock, type Crypto, type Process } from '#host';
import {
  configDigest,
  formatReference,
  manifestDigest,
  parseReference,
  pullDurationMs,
  repositoryOf,
  sizeOf,
  type Catalog,
  type ImageDefinition,
  type ResolvedImage,
} from '#containerd/oci';
import type { CriImage, ImageRequest } from './cri-types.ts';
import type { RecordStore } from './record-store.ts';

/** A local image. `id` is its config digest. */
export interface ImageRecord {
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
  /**
   * The full reference that the image was pulled by, if it had both a tag and a digest. It's saved because the catalog can't find an image
   * by digest alone.
   */
  readonly pulledAs?: string;
  readonly sizeBytes: number;
  readonly uid: number;
  readonly username?: string;
  /** The values that configured the image when it was pulled, if it accepts any (see `ImageDefinition`). */
  readonly definition?: ImageDefinition;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** The CRI's image methods, plus helpers for the other services. */
export interface ImageService {
  readonly unary: Readonly<Record<string, (request: never) => Promise<unknown>>>;
  /** Returns a local image, or throws RpcError NotFound. */
  require(reference: string): { readonly record: ImageRecord; readonly resolved: ResolvedImage };
  /** Loads the image's code. Call it before `require` if the image may have been pulled before a reboot. */
  prepare(reference: string): Promise<void>;
  /** Stores an image with no pull delay, as if it were preinstalled. Used for the pause image. */
  preload(reference: string): void;
  /** Pulls an image unless it's already present. */
  ensure(reference: string): Promise<void>;
}

export interface ImageServiceOptions {
  readonly catalog: Catalog;
  readonly store: RecordStore<ImageRecord>;
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly load: Process['load'];
}

/** Returns the reference to use when looking up a local image in the catalog. */
export const nameOf = (record: ImageRecord): string => record.repoTags[0] ?? record.pulledAs ?? record.repoDigests[0]!;

const asDefined = ({ image, release }: ResolvedImage, definition: ImageDefinition | undefined): ResolvedImage => ({
  image,
  release: image.applyDefinition?.(release, definition) ?? release,
});

/** Stores local images, and finds them by ID, tag or digest. */
function localImages({ catalog, store, crypto }: ImageServiceOptions) {
  const find = (reference: string): ImageRecord | undefined => {
    const byId = store.get(reference);
    if (byId) return byId;
    let name: string;
    try {
      name = formatReference(parseReference(reference));
    } catch {
      // An invalid reference matches no image. The pull reports the syntax error.
      return undefined;
    }
    const withoutTag = name.replace(/:[^/@:]+@/, '@');
    return store.list().find((record) => record.repoTags.includes(name) || record.repoDigests.includes(withoutTag));
  };
  const keep = (reference: string, definition?: ImageDefinition): ImageRecord => {
    const resolved = asDefined(catalog.resolve(reference, crypto), definition);
    const parsed = parseReference(reference);
    const id = configDigest(crypto, resolved);
    const known = store.get(id);
    const tags = new Set(known?.repoTags ?? []);
    const repository = repositoryOf(parsed);
    if (parsed.tag !== undefined && parsed.digest === undefined) {
      const tag = `${repository}:${parsed.tag}`;
      // The tag moves to this image, so remove it from any other.
      for (const other of store.list())
        if (other.id !== id && other.repoTags.includes(tag))
          store.put({ ...other, repoTags: other.repoTags.filter((held) => held !== tag) });
      tags.add(tag);
    }
    const record: ImageRecord = {
      id,
      repoTags: [...tags].sort(),
      repoDigests: [`${repository}@${manifestDigest(crypto, resolved)}`],
      ...(parsed.tag && parsed.digest && { pulledAs: formatReference(parsed) }),
      sizeBytes: sizeOf(resolved),
      uid: resolved.image.uid ?? 0,
      ...(resolved.image.username !== undefined && { username: resolved.image.username }),
      ...(definition && { definition }),
      ...(resolved.image.annotations && { annotations: resolved.image.annotations }),
    };
    store.put(record);
    return record;
  };
  return { find, keep };
}

export function createImageService(options: ImageServiceOptions): ImageService {
  const { catalog, store, clock, crypto, load } = options;
  const { find, keep } = localImages(options);
  const pulling = new Map<string, Promise<string>>();
  const pull = async (reference: string, definition?: ImageDefinition): Promise<string> => {
    const startedMs = clock.monotonicMs();
    await catalog.prepare(reference, load);
    const resolved = asDefined(catalog.resolve(reference, crypto), definition);
    const known = store.get(configDigest(crypto, resolved));
    // Cached layers aren't downloaded again, but the registry is still contacted.
    const durationMs = known ? Math.min(pullDurationMs(resolved), 250) : pullDurationMs(resolved);
    // Loading the image's code counts as part of the pull.
    await clock.sleep(Math.max(0, durationMs - (clock.monotonicMs() - startedMs)));
    return keep(reference, definition).id;
  };
  return {
    require(reference) {
      const record = find(reference);
      if (!record) throw new RpcError('NotFound', `failed to get image from containerd "${reference}": image "${reference}": not found`);
      return {
        record,
        resolved: asDefined(catalog.resolve(nameOf(record), crypto), record.definition),
      };
    },
    async prepare(reference) {
      const record = find(reference);
      if (record) await catalog.prepare(nameOf(record), load);
    },
    preload: (reference) => void (find(reference) ?? keep(reference)),
    ensure: async (reference) => void (find(reference) ?? (await pull(reference))),
    unary: {
      'Image/ListImages': async () => ({ images: store.list() satisfies CriImage[] }),
      'Image/ImageStatus': async ({ image }: ImageRequest) => {
        const record = find(image);
        return record ? { image: record } : {};
      },
      'Image/PullImage': async ({ image, definition }: ImageRequest) => {
        const running = pulling.get(image);
        if (running) return { imageRef: await running };
        const started = pull(image, definition);
        pulling.set(image, started);
        try {
          return { imageRef: await started };
        } finally {
          pulling.delete(image);
        }
      },
      'Image/RemoveImage': async ({ image }: ImageRequest) => {
        const record = find(image);
        if (record) store.remove(record.id);
        return {};
      },
    },
  };
}
