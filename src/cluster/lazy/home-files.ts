/** Lazy code: the files for the workstation's home directory. They load at boot, unless the workstation is resumed and already has them. */
export { addonManifests } from '#addons';
export { provideAddonFiles, provideSamples, untouchedSampleFolders } from '#workstation';
