/** The German translation of ../en/incident.ts. */
import type { english } from '../en/incident.ts';

export const translation: typeof english = {
  timeline: {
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
  },
  summary: {
    effect: 'Die Prüfung „%1“ war nicht mehr erfüllt.',
    noEffect: 'Es wurde keine fehlgeschlagene Prüfung aufgezeichnet.',
    noCure: 'Bisher hat keine gewirkt.',
    unknownCure: 'Das Lab kennt sie nicht, denn vor der Erholung hat es keine Änderung von dir aufgezeichnet.',
    severalChanges: 'Das war die letzte von %1 Änderungen vor der Erholung. Welche davon nötig waren, kann das Lab nicht sagen.',
    recovery: 'Die Symptome endeten und kamen nicht wieder.',
    noRecovery: 'Die Prüfungen sind noch nicht lange genug erfüllt.',
  },
};
