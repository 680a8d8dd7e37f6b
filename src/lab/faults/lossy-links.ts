/** Drops a fraction of the packets. TCP retransmits them, which adds delay. */
import type { Fault } from './fault.ts';
import { hasOthers, healLinks, setLinks } from './link-faults.ts';

const LOSS = 0.3;

export const lossyLinks: Fault = {
  name: 'lossy-links',
  of: 'links',
  onLink: {
    en: { title: 'Drop packets', does: `Drops ${LOSS * 100}% of packets. TCP retransmits them.` },
    de: { title: 'Pakete verwerfen', does: `Verwirft ${LOSS * 100} % der Pakete. TCP sendet sie erneut.` },
  },
  texts: {
    en: { title: 'Drop packets', does: `Drops ${LOSS * 100}% of packets. TCP retransmits them.` },
    de: { title: 'Pakete verwerfen', does: `Verwirft ${LOSS * 100} % der Pakete. TCP sendet sie erneut.` },
  },
  isPossible: hasOthers,
  act: (lab, place) => setLinks(lab, place, { loss: LOSS }),
  describe(present) {
    if (present.kind !== 'link' || present.fault.down || present.fault.loss === undefined) return undefined;
    const percent = Math.round(present.fault.loss * 100);
    return { en: `${percent}% packet loss`, de: `${percent} % Paketverlust` };
  },
  remedy: healLinks,
  /** Randomized simulations degrade only one direction of the link, with random latency as well as packet loss. */
  async draw(lab, { machine, other }, rng) {
    await lab.network.link(machine, other, { latencyMs: rng.below(150), jitterMs: rng.below(100), loss: rng.next() * LOSS });
    return () => lab.network.link(machine, other, {});
  },
};
