/** The German translation of ../en/time.ts. */
import type { Catalogue } from '../catalogue.ts';
import { decimal } from './decimal.ts';

export const time: Catalogue['time'] = {
  title: 'Zeit',
  legend: 'Legende',
  pause: 'Pause',
  goOn: 'Fortsetzen',
  paused: 'Angehalten',
  pausedAt: (clock) => `Angehalten um ${clock}. Maschinen und Timeouts stehen still. Deine Eingaben laufen, sobald du fortsetzt.`,
  step: (length) => `Schritt ${length}`,
  seconds: (ms) => `${decimal(ms / 1_000)} s`,
  speed: 'Tempo',
  fastest: (rate) => `startet mit ${decimal(rate)}`,
  really: (rate) => `tatsächlich: ${decimal(rate)}`,
  slowDevice: 'Das Gerät ist ausgelastet, die Lab-Zeit läuft langsamer',
  waitsFor: (machines) => `wartet auf ${machines}`,
  menu: 'Tempo und Verlauf',
  lookBack: 'Zurückblicken',
  giveUp: 'Nicht mehr warten',
  next: {
    election: {
      title: 'Bis zur nächsten Wahl',
      means: 'Hält an, sobald ein etcd-Member einen neuen Term beginnt. Schalte dafür den Leader aus oder isoliere ihn.',
      waiting: 'Bis zur Wahl',
      reached: 'Ein neuer Term hat begonnen',
    },
    fault: {
      title: 'Bis zur nächsten Störung',
      means: 'Hält an, sobald eine Maschine, Komponente, Verbindung oder Festplatte ausfällt oder ein Node NotReady wird.',
      waiting: 'Bis zur Störung',
      reached: 'Eine Störung ist aufgetreten',
    },
    event: {
      title: 'Bis zum nächsten Event',
      means: 'Hält an, sobald Kubernetes ein Event aufzeichnet, etwa wenn ein Pod eingeplant wird oder eine Probe fehlschlägt.',
      waiting: 'Bis zum Event',
      reached: 'Ein Event wurde aufgezeichnet',
    },
  },
  marks: 'Zeitleiste',
  onlyMarkKept: 'Nur die Marke wurde gespeichert, deshalb kannst du nicht auf diesen Moment zurückblicken.',
  now: 'Jetzt',
  earlier: 'Vorherige Marke',
  later: 'Nächste Marke',
  at: (clock) => `Um ${clock}: `,
  asItWas: (clock, what) => `Der Cluster, wie er um ${clock} war: ${what}.`,
  kept: (marks, objects) =>
    `Das Terminal bleibt in der Gegenwart. Die letzten ${marks} Marken bleiben erhalten, mit zusammen bis zu ${objects} Objekten.`,
  terminalIsLive: 'Das Terminal bleibt in der Gegenwart.',
  notRecorded: 'Das wird nicht aufgezeichnet. Kehre in die Gegenwart zurück, um es zu sehen.',
};
