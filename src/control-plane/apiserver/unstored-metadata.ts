/** An object that is never stored has no creation time. Older releases print it as null. */
import type { Core } from './core.ts';

export const unstoredMetadata = ({ config }: Core): { creationTimestamp: null | undefined } => ({
  creationTimestamp: config.release.has('omitsUnsetCreationTimestamp') ? undefined : null,
});
