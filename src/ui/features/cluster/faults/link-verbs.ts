/** What can be done to one link: each fault that a single link can have, and the way out. */
import type { Lab, LabFault } from '#lab';
import { faults as everyFault } from '#lab/faults';
import { panelTexts } from '../../../i18n/en/panel.ts';
import { inActiveLanguage } from '../../../i18n/languages.ts';
import type { Verb } from './verb.ts';

/** The verbs of the link between two machines. Cut one way, it is `machine` that is not heard. */
export function linkVerbs(lab: Lab | undefined, machine: string, other: string, faults: readonly LabFault[]): Verb[] {
  const offered = everyFault.flatMap(({ name, onLink, act, remedy }) => (onLink && remedy ? [{ name, onLink, act, remedy }] : []));
  const ends = [machine, other];
  const isIll = faults.some((each) => each.kind === 'link' && ends.includes(each.from) && ends.includes(each.to));
  return [
    ...offered.map(({ name, onLink, act }) => ({
      ...inActiveLanguage(onLink),
      label: () => `${inActiveLanguage(onLink).title}: ${ends.join(' – ')}`,
      fault: name,
      isPossible: true,
      act: () => lab && act(lab, { machine, other }),
    })),
    {
      title: panelTexts().faults.heal,
      does: panelTexts().link.heals,
      label: () => `${panelTexts().faults.heal}: ${ends.join(' – ')}`,
      isPossible: isIll,
      act: () => lab && offered[0]?.remedy.act(lab, { machine, other }),
    },
  ];
}
