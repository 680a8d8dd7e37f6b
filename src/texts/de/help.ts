/** The German translation of ../en/help.ts. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

export const help: Catalogue['help'] = {
  title: 'Ein Kubernetes-Cluster in diesem Tab',
  what: 'Der ganze Cluster wird in deinem Browser simuliert, und das Lab kontaktiert keine andere Website, solange du keinen Download erlaubst. Benutze kubectl wie in einem echten Cluster. Klicke auf eine Maschine oder Komponente, um zu sehen, was sie tut und womit sie kommuniziert, oder um sie kaputt zu machen. Alles lässt sich wieder reparieren.',
  about: { title: 'Über dieses Lab', sources: 'Autoren und Lizenzen' },
  madeBy: 'Die mitgelieferten Texte des Labs und ihre deutsche Übersetzung stammen von einem Sprachmodell.',
  licenses: {
    lead: 'Das Lab enthält Bibliotheken und Material aus anderen Projekten.',
    open: 'Lizenzen lesen',
    save: 'Lizenzen herunterladen',
  },
  keysTitle: 'Tastenkürzel',
  keyGroups: { page: 'Seite und Karte', typing: 'Terminal und Editor' },
  keys: {
    regions: { key: 'F6, Umschalt+F6', does: 'Wechselt zum nächsten oder vorherigen Bereich, auch aus dem Terminal' },
    arrows: { key: 'Pfeiltasten', does: 'Wechseln zwischen den Elementen der Karte' },
    enter: { key: 'Enter', does: 'Öffnet die Details des Elements' },
    escape: { key: 'Escape', does: 'Hebt die Auswahl auf' },
    zoom: { key: '+, −, 0', does: 'Karte vergrößern, verkleinern, einpassen' },
    letter: { key: 'Ein Buchstabe', does: 'Beginnt einen Befehl im Terminal, außer im Screenreader-Modus' },
    tab: { key: 'Tab im Terminal', does: 'Vervollständigt den Befehl. Mit Umschalt+Tab oder F6 verlässt du das Terminal' },
    copy: { key: 'Strg+C im Terminal', does: 'Kopiert die Auswahl oder bricht den Befehl ab, wenn nichts markiert ist' },
    paste: { key: 'Strg+V im Terminal', does: 'Fügt ein. Im Normal- und Visual-Modus von vim markiert es stattdessen einen Block' },
    alwaysPaste: { key: 'Strg+Umschalt+V, Umschalt+Einfg, ⌘V', does: 'Fügen im Terminal immer ein' },
    eraseWord: { key: 'Strg+Alt+W im Terminal', does: 'Löscht ein Wort, denn Strg+W schließt den Browser-Tab' },
    editor: {
      key: 'Strg+Leertaste, F8 im Editor',
      does: 'Felder vorschlagen, zum nächsten Fehler springen. Mit Escape und dann Tab verlässt du den Editor',
    },
    height: { key: '↑ und ↓ auf der Oberkante des Terminals', does: 'Ändern die Höhe des Terminals' },
  },
  guides: {
    title: 'Anleitungen',
    lead: 'Die Anleitungen enthalten Beispiele, und ihre Befehle führst du per Klick aus.',
    inEnglish: 'Die Anleitungen gibt es nur auf Englisch.',
    reference: 'Zum Nachschlagen:',
    sections: 'Abschnitte dieser Anleitung',
    close: 'Anleitung schließen',
    unknown: 'Diese Anleitung ist nicht verfügbar. Wähle eine von diesen:',
    noSection: 'Diesen Abschnitt gibt es nicht. Du siehst stattdessen den Anfang der Anleitung.',
    elsewhere:
      'Diese Anleitung hat ein Sprachmodell geschrieben. Ein Pfad in Klammern nennt eine Seite, die nicht im Lab ist. Du findest sie im Repository von Tabernetes.',
    run: 'Ausführen',
    stop: 'Stoppen',
    states: {
      queued: 'Wartet',
      running: 'Läuft',
      paused: 'Angehalten',
      done: 'Fertig',
      failed: 'Fehlgeschlagen',
      failedAsExpected: 'Wie erwartet fehlgeschlagen',
      stopped: 'Gestoppt',
    },
    recipe: {
      hosts: (names) => `Dieses Beispiel beginnt mit leeren Maschinen: ${names}.`,
      cluster: (controlPlanes, workers) =>
        `Dieses Beispiel beginnt mit einem neuen Cluster aus ${counted(controlPlanes, 'Control-Plane-Node', 'Control-Plane-Nodes')} und ${counted(workers, 'Worker-Node', 'Worker-Nodes')}.`,
      cloud: 'Er hat eine simulierte Cloud.',
      fault: 'Das Lab löst dann die passende Störung aus.',
      matches: 'Diese Maschinen hast du schon.',
      insteadOfUrl: 'Nimm diese Schaltfläche statt der URL unten.',
      inLesson: 'Schließe die Lektion oder Aufgabe, um den Cluster zu erstellen.',
      create: 'Diesen Cluster erstellen …',
      again: 'Neu beginnen …',
      deletes: 'Das löscht alles in deinem aktuellen Cluster. Mit Rückgängig holst du ihn zurück, bis du die Seite neu lädst.',
    },
  },
};
