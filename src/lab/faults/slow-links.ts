/** The fault that adds latency to links: enough to notice, but not enough to look like an outage. */
import type { Fault } from './fault.ts';
import { hasOthers, healLinks, setLinks } from './link-faults.ts';

export const SLOW = { latencyMs: 300, jitterMs: 50 } as const;

export const slowLinks: Fault = {
  name: 'slow-links',
  of: 'links',
  onLink: 'slow-links',
  isPossible: hasOthers,
  act: (lab, place) => setLinks(lab, place, SLOW),
  remedy: healLinks,
};
