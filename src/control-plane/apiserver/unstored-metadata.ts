/** The metadata of an object that is never stored. It has no creation time, which older releases print as null. */
import type { Core } from './core.ts';

export const unstoredMetadata = ({ config }: Core): { creationTimestamp: null | undefined } => ({
  creationTimestamp: config.release.has('omitsUnsetCreationTimestamp') ? undefined : null,
});
