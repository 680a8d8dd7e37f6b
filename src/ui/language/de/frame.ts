/** Der Rahmen der Seite: Ansichten, Kopfzeile, Aussehen, Hinweise, ein anderer Tab. */
import type { Catalogue } from '../catalogue.ts';

export const frame: Catalogue['frame'] = {
  title: 'Tabernetes, ein Kubernetes-Cluster in diesem Tab',
  views: { learn: 'Lernen', map: 'Karte', dashboard: 'Dashboard', etcd: 'etcd', help: 'Hilfe', terminal: 'Terminal', label: 'Ansichten' },
  head: {
    cluster: 'Cluster:',
    ofLesson: (title) => `Lektion „${title}“`,
    elsewhere: 'In einem anderen Tab',
    readonly: 'nur ansehen',
    wholeLab: 'Das ganze Lab öffnen',
    simulated: 'Simuliertes Kubernetes 1.33',
  },
  lessons: {
    start: 'Lektion 1 beginnen',
    goOn: 'Weiterlernen',
    about: 'Die Lektion dazu',
    invitation: 'Neu bei Kubernetes? Kurze Lektionen führen dich durch einen Cluster wie diesen.',
    notOpened: (reason) => `Die Lektion ließ sich nicht öffnen: ${reason}`,
  },
  panel: {
    label: 'Neben der Ansicht',
    tabs: 'Bereiche',
    close: 'Bereich schließen',
    readOnly: 'Nur zum Ansehen: Hier lässt sich nichts ändern.',
  },
  notLoaded: (reason) => `Dieser Teil der Seite konnte nicht geladen werden. ${reason}`,
  missingFile: (name) =>
    `Der Browser konnte ${name ? `die Datei \`${name}\`` : 'eine Datei des Labs'} nicht herunterladen. Vielleicht wurde das Lab aktualisiert, oder das Netzwerk ist ausgefallen. Lade die Seite neu; deine gespeicherten Cluster bleiben erhalten.`,
  reload: 'Neu laden',
  looks: {
    open: 'Aussehen und Sprache',
    theme: 'Hell oder dunkel',
    themes: { auto: 'Wie das System', light: 'Hell', dark: 'Dunkel' },
    looks: 'Kontrast und Größe',
    names: { normal: 'Normal', contrast: 'Hoher Kontrast', projector: 'Beamer: hoher Kontrast, große Schrift' },
    language: 'Sprache',
    notLoaded: (language, reason) => `${language} ließ sich nicht laden, darum bleibt die Seite, wie sie ist. ${reason}`,
  },
  notices: {
    starting: 'Das Rechenzentrum wird gebaut …',
    boots: (first, more) =>
      more === 0 ? `Der Cluster startet. Es fehlt noch: ${first}.` : `Der Cluster startet. Es fehlen noch: ${first} und ${more} weitere.`,
    notReady: (reason) => `**Der Cluster ist nicht bereit.** ${reason}`,
    renew: 'Zertifikate für mich erneuern',
    startAnew: 'Neuen Cluster starten …',
    allDeleted: 'Alles, was in diesem Cluster gespeichert ist, wird gelöscht.',
    deleteIt: 'Löschen und neu beginnen',
    keepIt: 'Behalten',
    notStarted: (reason) => `Es ließ sich kein neuer Cluster starten: ${reason}`,
    putAway: (text) => `Ausblenden: ${text}`,
  },
  elsewhere: {
    open: {
      title: 'Dieser Cluster ist in einem anderen Tab offen',
      why: (cluster) =>
        `Den Cluster „${cluster}“ betreibt gerade ein anderer Tab dieses Browsers. Das darf nur einer: Zwei Rechenzentren würden auf dieselben Platten schreiben.`,
      means:
        'Übernimmst du ihn, verlieren seine Maschinen im anderen Tab den Strom und gehen hier wieder an, mit allem, was gespeichert ist. Befehle, die dort laufen, enden.',
      act: 'Hier übernehmen',
    },
    moved: {
      title: 'Dieser Cluster ist in einen anderen Tab umgezogen',
      why: (cluster) =>
        `Ein anderer Tab dieses Browsers hat den Cluster „${cluster}“ übernommen. Für die Maschinen in diesem Tab war das wie ein Stromausfall. Alles, was etcd bestätigt hatte, steht auf der Platte und geht dort weiter.`,
      means:
        'Holst du ihn zurück, verlieren seine Maschinen im anderen Tab den Strom und gehen hier wieder an, mit allem, was gespeichert ist. Befehle, die dort laufen, enden.',
      act: 'Zurückholen',
    },
    underWay: 'Der andere Tab lässt los …',
    two: 'Willst du mit zwei Clustern zugleich arbeiten, gib diesem einen anderen Namen: `?cluster=…` in der Adresse.',
    failed: (reason) => `Der Cluster ließ sich nicht übernehmen: ${reason}`,
  },
};
