/** The sentences that describe an incident, in the page and to scripts. `%1` stands for a sentence's first value. */
import { withTranslations } from '../bundled.ts';

export const english = {
  timeline: {
    cause: '%1',
    failing: 'Check failing: %1',
    passing: 'Check passing again: %1',
    machineDown: '`%1` went down.',
    machineUp: '`%1` was running again.',
    exited: '`%1` on `%2` stopped.',
    started: '`%1` on `%2` started.',
    lostLease: '`%1` on `%2` was no longer the leader.',
    leads: '`%1` on `%2` became the leader.',
    outOfMemory: 'A container of the pod `%1` ran out of memory and was killed.',
    crashed: 'A container of the pod `%1` exited with code %2.',
    notReady: 'The node `%1` became NotReady.',
    ready: 'The node `%1` was Ready again.',
    created: 'You created `%1`.',
    changed: 'You changed `%1`.',
    deleted: 'You deleted `%1`.',
    etcdCall: 'You sent `%1` to etcd.',
    onMachine: 'You made changes on `%1`.',
    faults: 'You changed the lab’s faults.',
    restored: 'You restored a snapshot of the lab, as Undo does.',
  },
  /** The account that comes before the timeline. */
  summary: {
    effect: 'The check “%1” began to fail.',
    noEffect: 'No failing check was recorded.',
    noCure: 'None has worked yet.',
    unknownCure: 'The lab can’t tell, because it recorded no change of yours before the recovery.',
    severalChanges: 'That was the last of %1 changes before the recovery. The lab can’t tell which of them were needed.',
    recovery: 'The symptoms ended and didn’t return.',
    noRecovery: 'The checks haven’t held for long enough yet.',
  },
};

export const INCIDENT_TEXTS = withTranslations(english, import.meta.glob('../*/incident.ts', { import: 'translation', eager: true }));
