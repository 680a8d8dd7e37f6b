/** The actions for injecting and healing faults on a single link. */
import type { Lab, LabFault } from '#lab';
import { faults as everyFault } from '#lab/faults';
import { faultActionTexts } from '#texts/en/fault-actions.ts';
import { panelTexts } from '#texts/en/panel.ts';
import type { Verb } from './verb.ts';

/** Returns the actions for the link between two machines. A one-way cut drops the traffic from `machine`. */
export function linkVerbs(lab: Lab | undefined, machine: string, other: string, faults: readonly LabFault[]): Verb[] {
  const offered = everyFault.flatMap(({ name, onLink, act, remedy }) => (onLink && remedy ? [{ name, onLink, act, remedy }] : []));
  const ends = [machine, other];
  const hasFault = faults.some((each) => each.kind === 'link' && ends.includes(each.from) && ends.includes(each.to));
  return [
    ...offered.map(({ name, onLink, act }) => ({
      ...faultActionTexts()[onLink],
      label: () => `${faultActionTexts()[onLink].title}: ${ends.join(' – ')}`,
      fault: name,
      isPossible: true,
      act: () => lab && act(lab, { machine, other }),
    })),
    {
      title: panelTexts().faults.heal,
      does: panelTexts().link.heals,
      label: () => `${panelTexts().faults.heal}: ${ends.join(' – ')}`,
      isPossible: hasFault,
      act: () => lab && offered[0]?.remedy.act(lab, { machine, other }),
    },
  ];
}
