/** Cuts a machine's links to all other machines, in both directions. */
import type { Fault } from './fault.ts';
import { hasOthers, healLinks, isIsolated, isolateMachines, setLinks } from './link-faults.ts';

export const isolate: Fault = {
  name: 'isolate',
  of: 'links',
  onLink: 'cut-link',
  isPossible: (context) => hasOthers(context) && !isIsolated(context),
  act: (lab, { machine, other }) =>
    other === undefined ? isolateMachines(lab, [machine]) : setLinks(lab, { machine, other }, { down: true }),
  remedy: healLinks,
  async draw(lab, { machine }) {
    await isolateMachines(lab, [machine]);
    return () => lab.network.heal();
  },
};
