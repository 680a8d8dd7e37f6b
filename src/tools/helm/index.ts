/** This module is Helm, with the lab's chart repository. The workstation loads it on first use. */
export { helm } from './helm.ts';
export { labRepositoryPage } from './repo/lab-repository.ts';
