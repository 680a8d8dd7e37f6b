/** What faults of links have in common: the links they mean, and the one way out of all of them. */
import type { FaultPlace, Lab, LabFault } from '../api/lab.ts';
import type { FaultAct, FaultContext } from './fault.ts';

/** What may be wrong with one direction of a link. */
export type LinkSettings = Extract<LabFault, { kind: 'link' }>['fault'];

const namesOf = async (lab: Lab): Promise<string[]> => (await lab.machines.list()).map(({ name }) => name);

/** Sets both directions of the link to `other`, or of every link of the machine. All at once, so that no half of it is told as a fault of its own. */
export async function setLinks(lab: Lab, { machine, other }: FaultPlace, settings: LinkSettings): Promise<void> {
  const ends = (other === undefined ? await namesOf(lab) : [other]).filter((end) => end !== machine);
  await Promise.all(ends.flatMap((end) => [lab.network.link(machine, end, settings), lab.network.link(end, machine, settings)]));
}

/** Cuts machines off from all others, the workstation among them. They go on reaching each other. */
export async function isolateMachines(lab: Lab, machines: readonly string[]): Promise<void> {
  const others = (await namesOf(lab)).filter((name) => !machines.includes(name));
  await lab.network.partition([...machines], others);
}

export const hasOthers = ({ machines }: FaultContext): boolean => machines.length > 1;

const linksOf = ({ machine, faults }: FaultContext) =>
  faults.flatMap((each) => (each.kind === 'link' && (each.from === machine?.name || each.to === machine?.name) ? [each] : []));

export const isIsolated = (context: FaultContext): boolean =>
  linksOf(context).filter(({ fault }) => fault.down).length >= (context.machines.length - 1) * 2;

export const healLinks: FaultAct = {
  texts: {
    en: { title: 'Restore network', does: 'Removes all faults from its links.' },
    de: { title: 'Netzwerk wiederherstellen', does: 'Behebt alle Störungen ihrer Verbindungen.' },
  },
  isPossible: (context) => linksOf(context).length > 0,
  async act(lab, { machine, other }) {
    const links = lab.faults.list().filter((each) => each.kind === 'link');
    const meant = links.filter(({ from, to }) => [machine, other ?? machine].every((end) => end === from || end === to));
    await Promise.all(meant.map(({ from, to }) => lab.network.link(from, to, {})));
  },
};
