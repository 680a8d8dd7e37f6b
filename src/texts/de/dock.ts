/** The German translation of ../en/dock.ts. */
import type { Catalogue } from '../catalogue.ts';

export const dock: Catalogue['dock'] = {
  collapse: 'Einklappen',
  expand: 'Ausklappen',
  more: 'Weitere Optionen',
  close: 'Lab schließen',
  diagnose: 'Diagnose',
  handIn: 'Ergebnisse abgeben',
  reset: {
    action: 'Cluster zurücksetzen',
    question: 'Cluster zurücksetzen?',
    means:
      'Ein neuer Cluster ersetzt diesen samt Inhalt. Dateien, die du erstellt oder geändert hast, findest du unter „Gerettete Dateien“.',
  },
  summary: {
    title: 'Nodes und deine Pods',
    openMap: 'Karte öffnen',
    controlPlane: 'API-Server, Scheduler, Controller',
    noPods: 'Keiner deiner Pods',
  },
  busy: {
    running: (command) => `Der nächste Befehl wartet, weil „${command}“ noch läuft.`,
    fullScreen: (command) => `Der nächste Befehl startet, sobald du „${command}“ beendest.`,
    stop: 'Stoppen',
    secondShell: 'Zweite Shell verwenden',
  },
  scenarioChanged: 'Das Szenario hat sich geändert, seit diese Seite geladen wurde. Lade die Seite neu.',
  scenarioNotRunning: 'Der Cluster des Szenarios läuft nicht in diesem Tab.',
  exitSkipped: 'exit wurde übersprungen, weil es dieses Terminal schließen würde.',
  podWait: { message: 'Der nächste Befehl wartet, bis die Pods bereit sind.', skip: 'Trotzdem ausführen' },
  wrongShell: {
    message: (login) => `Der Befehl lief in „${login}“, war aber wohl für die Shell außerhalb gedacht.`,
    exit: 'Diese Shell beenden',
  },
  file: {
    differs: (name) =>
      `Deine Datei ${name} weicht von der Version auf der Seite ab. Wenn du sie ersetzt, findest du deine unter „Gerettete Dateien“.`,
    usePage: 'Version der Seite verwenden',
    replaced: (name) => `Die Version der Seite hat die Datei ${name} aus dem Kurs ersetzt.`,
    useCourse: 'Version des Kurses wiederherstellen',
  },
  paused: {
    value: (placeholder) => `Der nächste Befehl braucht deinen Wert für ${placeholder}.`,
    address: (address) => `Der nächste Befehl nutzt ${address}. Diese Adresse gibt es in deinem Cluster nicht. Nimm stattdessen:`,
    missing: (program) => `„${program}“ ist hier nicht verfügbar, und der Rest dieses Blocks hängt vielleicht davon ab.`,
    install: (program) =>
      `Der nächste Befehl würde ${program} aus einer Datei installieren, die im Lab nicht läuft, etwa aus einer Fehlerseite oder einem Build für ein anderes System.`,
    proceed: 'Fortfahren',
    stop: 'Stoppen',
  },
  hints: {
    otherPod: (name) => `Es gibt keinen Pod namens ${name}. Generierte Namen sind in jedem Cluster anders.`,
    usePod: (name) => `Mit ${name} ausführen`,
    notApplied: (name, file) => `${name} fehlt im Cluster, ist aber in ${file} definiert.`,
    apply: 'Datei anwenden und wiederholen',
    noFile: (path) =>
      `Es gibt keine Datei ${path}. Wenn die Seite sie zeigt, klicke dort auf „Im Editor öffnen“ und wiederhole den Befehl.`,
    elsewhere: (path, directory) => `${path} liegt in ${directory}, deshalb braucht der Befehl vorher „cd ${directory}“.`,
    inSeveral: (path, directories) =>
      `${path} liegt in mehreren anderen Ordnern: ${directories}. Wechsle mit „cd“ in den Ordner, den diese Seite meint, und wiederhole den Befehl.`,
    changeDirectory: 'Verzeichnis wechseln und wiederholen',
  },
  kubectl: {
    faults: {
      program: 'kubectl ist nicht ausführbar',
      kubeconfig: 'kubectl hat keine gültige Kubeconfig',
      stopped: 'Der Cluster ist gestoppt',
    },
    repair: 'Reparieren',
    start: 'Cluster starten',
    repairing: 'kubectl wird repariert …',
    step: 'kubectl reparieren',
    failed: (command, reason) => `„${command}“ ist fehlgeschlagen: ${reason}`,
  },
};
