/** The front door of runtime: containerd as a program, and the catalogue of images it pulls from. */
export { containerd } from './containerd.ts';
export { createCatalogue, type Catalogue } from './catalogue.ts';
export { executablesOf, type Image } from './image.ts';
export * from './images/index.ts';
export { userland } from './userland.ts';
export { ownImage } from './own-image/image.ts';
export { pause } from './images/pause.ts';
