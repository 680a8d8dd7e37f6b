/** One repository of the catalog: an image, and the versions in which it is published. */
import type { Image, Release } from '#containerd/oci';
import type { VersionLines } from './version-lines.ts';

/** Versions that differ from the rest of their repository. */
export interface ImageVariant {
  readonly versions: RegExp;
  readonly differs: Partial<Pick<Image, 'programs' | 'sizeBytes' | 'files' | 'uid' | 'username' | 'inPodNetwork'>>;
}

export interface CatalogImage extends Image {
  /** The image's releases, newest first. */
  readonly releases: readonly Release[];
  /** The tags that the publisher offers in addition to those of `releases`. */
  readonly versions?: VersionLines;
  /** Overrides for the versions that match a pattern, such as the Alpine-based ones. */
  readonly variants?: readonly ImageVariant[];
}

/** Matches the versions that are built on Alpine. */
export const ON_ALPINE = /(^|-)alpine/;
