/** The sentences of an incident's timeline. They're in the engine because scripts get them too. `%1` stands for an event's first value. */
const ENGLISH = {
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
};

export type EventName = keyof typeof ENGLISH;

const GERMAN: typeof ENGLISH = {
  cause: '%1',
  failing: 'Nicht mehr erfüllt: %1',
  passing: 'Wieder erfüllt: %1',
  machineDown: '`%1` ist ausgefallen.',
  machineUp: '`%1` lief wieder.',
  exited: 'Beendet: `%1` auf `%2`.',
  started: 'Gestartet: `%1` auf `%2`.',
  lostLease: '`%1` auf `%2` war nicht mehr Leader.',
  leads: '`%1` auf `%2` wurde Leader.',
  outOfMemory: 'Ein Container des Pods `%1` wurde wegen Speichermangels beendet.',
  crashed: 'Ein Container des Pods `%1` wurde mit Exit-Code %2 beendet.',
  notReady: 'Der Node `%1` wurde NotReady.',
  ready: 'Der Node `%1` war wieder Ready.',
  created: 'Du hast `%1` erstellt.',
  changed: 'Du hast `%1` geändert.',
  deleted: 'Du hast `%1` gelöscht.',
  etcdCall: 'Du hast `%1` an etcd gesendet.',
  onMachine: 'Du hast auf `%1` etwas geändert.',
  faults: 'Du hast die Störungen des Labs geändert.',
  restored: 'Du hast einen Snapshot des Labs wiederhergestellt, etwa mit „Rückgängig“.',
};

export const sentenceOf = (name: EventName, values: readonly string[], language: string): string =>
  (language === 'de' ? GERMAN : ENGLISH)[name].replace(/%(\d)/g, (_mark, place: string) => values[Number(place) - 1]!);
