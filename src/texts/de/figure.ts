import type { Catalogue } from '../catalogue.ts';

export const figure: Catalogue['figure'] = {
  starting: 'Ein simulierter Cluster startet in deinem Browser …',
  reset: 'Zurücksetzen',
  answer: 'Antwort zeigen',
  openLab: 'Ganzes Lab öffnen',
  allOn: 'Alle Maschinen sind eingeschaltet.',
  leader: (machine) => `Der etcd-Leader läuft auf **${machine}**.`,
  noChanges: 'Nichts lässt sich ändern.',
  working: (what) => `${what} …`,
  unexpected: 'Das Experiment endete anders als erwartet.',
  failed: (reason) => `Das hat nicht geklappt: ${reason}`,
  notShown: 'Diese Abbildung lässt sich nicht anzeigen.',
  unknown: (name, names) => `Es gibt keine Abbildung „${name}“. Nenne eine von ${names} oder eine Markdown-Datei.`,
  unused: (names) => `Die Datei einer Abbildung beschreibt ihren Cluster und was sie zeigt. Entferne ${names}.`,
  picture: {
    path: 'kubectl schickt seine Anfragen über einen Load Balancer an die API-Server.',
    machine: (name, parts) => `Auf ${name} läuft: ${parts}.`,
    on: (name) => `${name} ist eingeschaltet.`,
    off: (name) => `${name} ist ausgeschaltet.`,
    etcd: (role) => `etcd (${role})`,
  },
};
