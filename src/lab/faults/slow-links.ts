/** The fault that adds latency to links: enough to notice, but not enough to look like an outage. */
import type { Fault } from './fault.ts';
import { hasOthers, healLinks, setLinks } from './link-faults.ts';

const SLOW = { latencyMs: 300, jitterMs: 50 } as const;

export const slowLinks: Fault = {
  name: 'slow-links',
  of: 'links',
  onLink: {
    en: { title: 'Add latency', does: `Adds ${SLOW.latencyMs} ms to every packet, in both directions.` },
    de: { title: 'Latenz erhöhen', does: `Jedes Paket braucht ${SLOW.latencyMs} ms länger, in beide Richtungen.` },
  },
  texts: {
    en: { title: 'Add latency', does: `Adds ${SLOW.latencyMs} ms to every packet, in both directions.` },
    de: { title: 'Latenz erhöhen', does: `Jedes Paket braucht ${SLOW.latencyMs} ms länger, in beide Richtungen.` },
  },
  isPossible: hasOthers,
  act: (lab, place) => setLinks(lab, place, SLOW),
  describe(present) {
    if (present.kind !== 'link' || present.fault.down) return undefined;
    const { latencyMs, jitterMs } = present.fault;
    if (latencyMs === undefined && jitterMs === undefined) return undefined;
    const texts = latencyMs === undefined ? `±${jitterMs} ms` : `+${latencyMs} ms`;
    return { en: texts, de: texts };
  },
  remedy: healLinks,
};
