/** What the page says about working without a network. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  fetching: 'Saving the lab for offline use…',
  kept: 'The lab and all its lessons are available offline.',
  notKept: (reason: string) => `The lab isn’t available offline. ${reason}`,
  denied: 'The browser doesn’t allow a service worker at this URL.',
  incomplete: 'Some files couldn’t be downloaded.',
  update: 'A new version of the lab is available. Reload to use it.',
};

export const offlineTexts = defineTexts('offline', english);
