/** Drops a fraction of the packets. TCP retransmits them, which adds delay. */
import type { Fault } from './fault.ts';
import { hasOthers, healLinks, setLinks } from './link-faults.ts';

export const LOSS = 0.3;

export const lossyLinks: Fault = {
  name: 'lossy-links',
  of: 'links',
  onLink: 'lossy-links',
  isPossible: hasOthers,
  act: (lab, place) => setLinks(lab, place, { loss: LOSS }),
  remedy: healLinks,
  /** Randomized simulations degrade only one direction of the link, with random latency as well as packet loss. */
  async draw(lab, { machine, other }, rng) {
    await lab.network.link(machine, other, { latencyMs: rng.below(150), jitterMs: rng.below(100), loss: rng.next() * LOSS });
    return () => lab.network.link(machine, other, {});
  },
};
