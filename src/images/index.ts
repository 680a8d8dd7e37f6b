/**
 * The programs that run in containers.
 *
 * - `catalog/` takes the place of the registries. `catalog/entries/` has one file for each image or family of images.
 * - `nginx/`, `redis/`, `databases/` and `agnhost/` are the larger programs.
 * - `facts/` is the table of what the real, well-known images contain and need.
 * - `stand-in/` is the generic program that replaces any published image that the lab doesn't simulate.
 * - `own-image/` is the application that a ConfigMap or a course defines, and assembles those images and built ones.
 * - `build-step/` runs a Dockerfile's RUN in a base image's userland.
 * - `base/` holds what the images are built from: system files, a userland, an entry point and a small HTTP server.
 */
export { entrypoint } from './base/entrypoint.ts';
export { userland } from './base/userland.ts';
export { findAccount } from './build-step/accounts.ts';
export { runStep } from './build-step/run-step.ts';
export { placeholderProgram, type Unknowns } from './build-step/skipped-commands.ts';
export { createCatalog, type CatalogOptions } from './catalog/catalog.ts';
export { knownVersions } from './catalog/official-versions.ts';
export { ON_ALPINE, type CatalogImage } from './catalog/catalog-image.ts';
export { commonImages } from './catalog/entries/common-images.ts';
export * from './catalog/entries/index.ts';
export { nginxServer } from './catalog/entries/nginx.ts';
export { pause } from './catalog/entries/pause.ts';
export { databaseClient } from './databases/index.ts';
export { imageConfig, requireFacts } from './facts/image-config.ts';
export { imageFactsOf } from './facts/index.ts';
export { checkedServer } from './facts/startup.ts';
export { assembleImage } from './own-image/assemble.ts';
export { ownImage } from './own-image/image.ts';
export { standInImage } from './stand-in/image.ts';
export { ANNOTATION_DESCRIBED, courseStandInHooks, isStandIn, standInHooks } from './stand-in/kubelet-hooks.ts';
export { ANY_TAG } from './catalog/version-lines.ts';
export { isKnownRepository, isNearMiss } from './stand-in/near-miss.ts';
export { isNonexistentName, isNonexistentTag } from './stand-in/nonexistent-names.ts';
