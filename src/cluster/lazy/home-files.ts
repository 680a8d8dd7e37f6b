/** The workstation loads the files for its home directory when it boots. A resumed workstation already has them. */
export { addonManifests } from '#addons';
export { provideAddonFiles, provideSamples } from '#workstation';
