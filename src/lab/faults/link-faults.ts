/** Shared code for link faults: selecting links, and the remedy that restores them. */
import type { FaultPlace, Lab, LabFault } from '../api/lab.ts';
import type { FaultAction, FaultContext } from './fault.ts';

/** The fault settings for one direction of a link. */
export type LinkSettings = Extract<LabFault, { kind: 'link' }>['fault'];

const namesOf = async (lab: Lab): Promise<string[]> => (await lab.machines.list()).map(({ name }) => name);

/**
 * Sets both directions of the link to `other`, or of all the machine's links. The calls run together, so no half-applied state is reported.
 */
export async function setLinks(lab: Lab, { machine, other }: FaultPlace, settings: LinkSettings): Promise<void> {
  const ends = (other === undefined ? await namesOf(lab) : [other]).filter((end) => end !== machine);
  await Promise.all(ends.flatMap((end) => [lab.network.link(machine, end, settings), lab.network.link(end, machine, settings)]));
}

/** Partitions `machines` from all others, including the workstation. They can still reach each other. */
export async function isolateMachines(lab: Lab, machines: readonly string[]): Promise<void> {
  const others = (await namesOf(lab)).filter((name) => !machines.includes(name));
  await lab.network.partition([...machines], others);
}

export const hasOthers = ({ machines }: FaultContext): boolean => machines.length > 1;

const linksOf = ({ machine, faults }: FaultContext) =>
  faults.flatMap((each) => (each.kind === 'link' && (each.from === machine?.name || each.to === machine?.name) ? [each] : []));

export const isIsolated = (context: FaultContext): boolean =>
  linksOf(context).filter(({ fault }) => fault.down).length >= (context.machines.length - 1) * 2;

export const healLinks: FaultAction = {
  name: 'restore-network',
  isPossible: (context) => linksOf(context).length > 0,
  async act(lab, { machine, other }) {
    const links = lab.faults.list().filter((each) => each.kind === 'link');
    const meant = links.filter(({ from, to }) => [machine, other ?? machine].every((end) => end === from || end === to));
    await Promise.all(meant.map(({ from, to }) => lab.network.link(from, to, {})));
  },
};
