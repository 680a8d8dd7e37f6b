/** Drops packets in one direction of a link, while the other direction keeps working. */
import type { Fault } from './fault.ts';
import { healLinks } from './link-faults.ts';

export const cutOneWay: Fault = {
  name: 'cut-one-way',
  of: 'links',
  onLink: 'cut-link-one-way',
  isPossible: ({ machine, machines, faults }) =>
    machines.some(
      (name) =>
        name !== machine?.name &&
        !faults.some((each) => each.kind === 'link' && each.from === machine?.name && each.to === name && each.fault.down),
    ),
  async act(lab, { machine, other }) {
    const ends = other === undefined ? (await lab.machines.list()).map(({ name }) => name).filter((name) => name !== machine) : [other];
    for (const end of ends) await lab.network.link(machine, end, { down: true });
  },
  remedy: healLinks,
  async draw(lab, { machine, other }) {
    await lab.network.link(machine, other, { down: true });
    return () => lab.network.link(machine, other, {});
  },
};
