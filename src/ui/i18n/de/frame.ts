/** Der Rahmen der Seite: Ansichten, Kopfzeile, Aussehen, Hinweise, ein anderer Tab. */
import type { Catalogue } from '../catalogue.ts';

export const frame: Catalogue['frame'] = {
  title: 'Tabernetes, ein Kubernetes-Cluster in diesem Tab',
  views: {
    learn: 'Lernen',
    practice: 'Üben',
    map: 'Karte',
    dashboard: 'Dashboard',
    etcd: 'etcd',
    files: 'Dateien',
    help: 'Hilfe',
    task: 'Aufgabe',
    exam: 'Prüfung',
    compare: 'Vergleich',
    handbook: 'Handbuch',
    terminal: 'Terminal',
    editor: 'Editor',
    label: 'Ansichten',
  },
  replays: { election: 'Aufzeichnung der Wahl', request: 'Aufzeichnung der Anfrage' },
  head: {
    skip: 'Zum Hauptinhalt springen',
    settings: 'Einstellungen',
    elsewhere: 'In einem anderen Tab geöffnet',
    readonly: 'schreibgeschützt',
    wholeLab: 'Das ganze Lab öffnen',
    simulated: 'Simuliertes Kubernetes',
    mixed: (versions) => `${versions} (gemischt)`,
  },
  lessons: {
    start: 'Lektion 1 starten',
    about: 'Passende Lektion',
    invitation: 'Lerne Kubernetes: Mach diesen simulierten Cluster kaputt und repariere ihn.',
    basics: 'Neu bei Kubernetes? Beginne mit den Grundlagen',
    notOpened: (reason) => `Die Lektion ließ sich nicht öffnen: ${reason}`,
  },
  panel: {
    label: 'Seitenleiste',
    tabs: 'Bereiche',
    close: 'Bereich schließen',
    readOnly: 'Dieses Lab ist schreibgeschützt.',
  },
  notLoaded: (reason) => `Dieser Teil der Seite konnte nicht geladen werden. ${reason}`,
  missingFile: (name) =>
    `Der Browser konnte ${name ? `die Datei \`${name}\`` : 'eine Datei des Labs'} nicht herunterladen. Vielleicht ist das Netzwerk oder der Server ausgefallen.`,
  reloadAdvice: 'Falls das Lab aktualisiert wurde, lade die Seite neu. Deine gespeicherten Cluster bleiben erhalten.',
  reload: 'Neu laden',
  looks: {
    open: 'Darstellung und Sprache',
    theme: 'Farbschema',
    themes: { auto: 'System', light: 'Hell', dark: 'Dunkel' },
    looks: 'Kontrast und Größe',
    names: { normal: 'Normal', contrast: 'Hoher Kontrast', projector: 'Beamer: hoher Kontrast, große Schrift' },
    language: 'Sprache',
    notLoaded: (language, reason) => `Die Sprache ${language} ließ sich nicht laden. ${reason}`,
  },
  notices: {
    starting: 'Das Lab startet …',
    boots: (first, more) =>
      more === 0 ? `Der Cluster startet. Es fehlt noch: ${first}.` : `Der Cluster startet. Es fehlen noch: ${first} und ${more} weitere.`,
    notReady: (reason) => `**Der Cluster ist nicht bereit.** ${reason}`,
    renew: 'Zertifikate für mich erneuern',
    startAnew: 'Neuen Cluster starten …',
    allDeleted: 'Dabei wird alles in diesem Cluster gelöscht.',
    deleteIt: 'Löschen und neu beginnen',
    notStarted: (reason) => `Es ließ sich kein neuer Cluster starten: ${reason}`,
    putAway: (text) => `Ausblenden: ${text}`,
  },
  elsewhere: {
    open: {
      title: 'Dieser Cluster ist in einem anderen Tab offen',
      why: (cluster) => `Der Cluster „${cluster}“ läuft in einem anderen Tab. Ein Cluster kann nur in einem Tab gleichzeitig laufen.`,
      means: 'Wenn du ihn übernimmst, startet er hier mit seinen gespeicherten Daten neu. Befehle im anderen Tab werden abgebrochen.',
      act: 'Hier übernehmen',
    },
    moved: {
      title: 'Dieser Cluster ist in einen anderen Tab umgezogen',
      why: (cluster) =>
        `Ein anderer Tab hat den Cluster „${cluster}“ übernommen. Alle Schreibvorgänge, die etcd bestätigt hat, sind dort erhalten.`,
      means: 'Wenn du ihn zurückholst, startet er hier mit seinen gespeicherten Daten neu. Befehle im anderen Tab werden abgebrochen.',
      act: 'Zurückholen',
    },
    underWay: 'Warten auf den anderen Tab …',
    two: 'Für zwei Cluster gleichzeitig braucht dieser einen anderen Namen: Ergänze `?cluster=…` in der URL.',
    failed: (reason) => `Der Cluster ließ sich nicht übernehmen: ${reason}`,
  },
};
