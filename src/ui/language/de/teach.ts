/** Was die Seite Lehrenden sagt, und was auf Papier steht. */
import type { Catalogue } from '../catalogue.ts';

export const teach: Catalogue['teach'] = {
  results: {
    holds: 'Eine Datei mit deinen Vermutungen, Prüfungen und Zeiten aus allen Lektionen. Nichts wird gesendet: Du gibst sie selbst ab.',
    name: 'Dein Name',
    save: 'Ergebnisse speichern',
  },
  own: {
    title: 'Eine eigene Lektion',
    lead: 'Eine Lektion ist eine Markdown-Datei. Wie man sie schreibt, zeigt docs/LESSONS.md im Quelltext.',
    file: 'Datei öffnen …',
    address: 'Oder ihre Adresse auf dieser Website',
    open: 'Öffnen',
    again: 'Datei neu lesen',
    otherSite: (address) =>
      `${address} liegt nicht auf dieser Website, und andere werden nicht gefragt. Lege die Lektion hier ab oder öffne sie als Datei.`,
    noMarkdown: (address) => `${address} ist nicht die Adresse einer Lektion: Die endet auf .md.`,
    notFetched: (address, reason) => `${address} ließ sich nicht laden: ${reason}`,
    tooLarge: (file) => `${file}, Zeile 1: Eine Datei mit mehr als 1 MB ist keine Lektion.`,
    notHere: (id) => `Dieser Tab hat die Datei der Lektion „${id}“ nicht. Öffne sie unter Lernen, Für Lehrende.`,
  },
  author: {
    title: 'Was die Prüfungen sehen',
    none: 'Keine Prüfung ist offen.',
    spoiled: 'ihr „never“ ist eingetreten',
    expression: 'Einen Ausdruck ausprobieren',
    solve: 'Lösung abspielen',
    solveMeans: 'In den Ergebnissen gilt der Schritt dann als übersprungen.',
  },
  paper: {
    title: 'Auf Papier',
    lesson: 'Lektion',
    sheet: 'Arbeitsblatt',
    key: 'Lösungsblatt',
    print: 'Drucken',
    close: 'Schließen',
    seed: 'Seed',
    name: 'Name',
    date: 'Datum',
    blanks: 'Eine Lücke im Text steht für einen Wert des laufenden Clusters.',
    order: 'Nummeriere sie der Reihe nach.',
    press: 'Drücke:',
    seen: 'Was ist geschehen, und warum?',
    answer: 'Antwort:',
    live: 'wird am jeweiligen Cluster abgelesen und steht in den Ergebnissen',
    solution: 'Lösung',
    wait: (time) => `Warte ${time}.`,
    waitAtMost: (time) => `Warte auf das Ergebnis, höchstens ${time}.`,
    remove: 'Nimm die Maschine weg:',
    cluster: 'Beginne einen anderen Cluster:',
  },
};
