/** A component is told to end. */
import type { Fault } from './fault.ts';
import { isFrozen, lives } from './machine-states.ts';

export const stop: Fault = {
  name: 'stop',
  of: 'component',
  words: {
    en: { title: 'Stop', does: 'SIGTERM: it may end in order.' },
    de: { title: 'Stoppen', does: 'SIGTERM: Der Prozess darf aufräumen und endet dann.' },
  },
  isDestructive: true,
  isPossible: (sight) => lives(sight) && !isFrozen(sight),
  act: (lab, { machine, component = '' }) => lab.machines.stop(machine, component),
  remedy: {
    words: {
      en: { title: 'Start', does: 'Starts what was stopped.' },
      de: { title: 'Starten', does: 'Startet, was gestoppt wurde.' },
    },
    isPossible: (sight) => sight.component !== undefined && !lives(sight),
    act: (lab, { machine, component = '' }) => lab.machines.start(machine, component),
  },
};
