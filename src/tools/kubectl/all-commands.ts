/** kubectl starts with only `get`. It loads this file for every other command, for completion and for a kuberc file. */
export { commands } from './commands/index.ts';
export { complete, COMPLETE_VERBS } from './complete/index.ts';
export { findWithPreferences } from './kuberc/apply.ts';
