/**
 * The workstation is the learner's machine, outside the cluster. It has shell sessions, an HTTP client for the page, and the files in
 * `home/`. Start with workstation.ts.
 */
export { provideAddonFiles } from './addon-files.ts';
export { provideSamples, untouchedSampleFolders } from './samples.ts';
export { createWorkstation, type Workstation } from './workstation.ts';
