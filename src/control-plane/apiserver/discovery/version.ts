/** What /version says of this server. */
import { buildOf, releaseNamed } from '#releases';

/** The version of a server of a patch release. */
export const versionInfo = (release: string) => ({
  major: '1',
  minor: '33',
  emulationMajor: '1',
  emulationMinor: '33',
  minCompatibilityMajor: '1',
  minCompatibilityMinor: '32',
  ...buildOf(releaseNamed(release)),
});
