/** Says which Kubernetes releases have reached their end of life, by the device's date. */
import { releaseNamed } from '#releases';
import { activeLanguage } from '#texts/active-language.svelte.ts';
import { panelTexts } from '#texts/en/panel.ts';

const endMsOf = (minor: string): number => Date.parse(releaseNamed(minor).endOfLife);

// eslint-disable-next-line no-restricted-syntax -- the user's date, not the lab's
const hasEnded = (minor: string): boolean => Date.now() >= endMsOf(minor);

export const versionLabel = (minor: string): string => (hasEnded(minor) ? panelTexts().newCluster.endedVersion(minor) : minor);

/** Returns undefined for a release that is still supported. */
export function endOfLifeNote(minor: string): string | undefined {
  if (!hasEnded(minor)) return undefined;
  // eslint-disable-next-line no-restricted-globals -- a date for the reader, in their language
  const day = new Intl.DateTimeFormat(activeLanguage(), { dateStyle: 'long', timeZone: 'UTC' }).format(endMsOf(minor));
  return panelTexts().newCluster.endOfLife(minor, day);
}
