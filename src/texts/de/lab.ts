/** The German translation of ../en/lab.ts. */
import type { LabFact } from '#facts';
import type { Catalogue } from '../catalogue.ts';

type Sentences = { readonly [What in LabFact['what']]: (fact: LabFact & { readonly what: What }) => string };

const leftBehind = {
  worker: ' Sein Node-Objekt bleibt, bis du oder ein cloud-controller-manager es löscht.',
  'control-plane': ' Sein Node-Objekt und gegebenenfalls sein etcd-Member bleiben registriert, bis du sie entfernst.',
  host: ' War die Maschine ein Node oder ein etcd-Member, bleibt sie registriert, bis du sie entfernst.',
  etcd: ' Sein etcd-Member bleibt registriert, bis du es entfernst.',
  'load-balancer': '',
  workstation: '',
};

const sentences: Sentences = {
  'even-members': ({ members, losses, quorum }) =>
    `${members} etcd-Member verkraften ${losses === 1 ? 'einen Ausfall' : `${losses} Ausfälle`}, genau wie ${members - 1}, denn ihr Quorum ist ${quorum}. Wähle besser eine ungerade Zahl.`,
  'taken-away': ({ machine, role }) => `${machine} wurde entfernt.${leftBehind[role]}`,
  'not-stored': ({ reason, isStorageFull }) =>
    isStorageFull
      ? 'Der Speicher des Browsers ist voll. Gib Speicherplatz frei oder speichere den Cluster als Datei.'
      : `Der Zustand des Labs ließ sich nicht speichern: ${reason}`,
  'storage-has-room': () => 'Das Lab wartet nicht mehr auf Platz im Speicher des Browsers.',
  'no-quorum': ({ present, members, quorum }) =>
    members === 1
      ? 'Kein Quorum: Das einzige etcd-Member ist ausgeschaltet.'
      : `Kein Quorum: ${present} von ${members} etcd-Membern ${present === 1 ? 'ist' : 'sind'} eingeschaltet, nötig sind ${quorum}.`,
  'no-snapshot': ({ id }) => `Es gibt keinen Snapshot mit der ID „${id}“.`,
  'snapshot-too-large': ({ mebibytes, count }) =>
    `Für diesen Snapshot ist kein Platz. Das Lab hält bis zu ${count} Snapshots in ${mebibytes} MiB Arbeitsspeicher. Lösche große Dateien oder benannte Snapshots.`,
  'snapshot-unreadable': () => 'Dieser Snapshot ist beschädigt oder stammt aus einer anderen Version des Labs. Es wurde nichts geändert.',
  'snapshot-not-stored': ({ reason }) => `Der Browser konnte den Snapshot nicht speichern (${reason}).`,
  'not-restored': ({ reason }) =>
    `Der Browser konnte den wiederhergestellten Cluster nicht speichern (${reason}). Es wurde nichts geändert.`,
  'not-prepared': ({ reason }) => `Der vorbereitete Cluster ließ sich nicht verwenden (${reason}). Deshalb bootet dieser von Grund auf.`,
  'not-resumed': ({ why, machines }) => {
    const reasons = {
      missing:
        'Es gibt keinen gespeicherten Laufzustand: Der letzte Besuch endete beim Booten, lief mit resume=0 oder mit einer älteren Version des Labs.',
      damaged: 'Der gespeicherte Laufzustand ist beschädigt.',
      'too-large': 'Die Dateien in Containern, Netzwerk-Volumes und /tmp waren zu groß zum Speichern.',
      'not-saved': 'Eine Festplatte oder der Speicher des Browsers hat den Laufzustand nicht angenommen.',
    };
    return `Das Lab musste ${machines ?? 'den Cluster'} wie nach einem Stromausfall booten. ${reasons[why]}`;
  },
  'no-answer': () => 'Die Workstation bekommt keine Antwort vom API-Server. Der Cluster läuft mit seinen bisherigen Störungen weiter.',
  'no-control-plane': () => 'Kein Control-Plane-Node ist eingeschaltet.',
  'certificates-expired': () =>
    'Seine Zertifikate sind abgelaufen. Melde dich per ssh auf einem Control-Plane-Node an und beginne mit „kubeadm certs check-expiration“.',
  'not-renewed': ({ reason }) => `Einige Zertifikate des Clusters ließen sich nicht aktualisieren: ${reason}`,
  'no-addon': ({ names, known }) => `Ein Add-on „${names}“ gibt es nicht, es wurde ausgelassen. Es gibt: ${known}.`,
  'addon-failed': ({ reason }) => `Der Cluster läuft, aber ein Add-on ist nicht gestartet: ${reason}`,
  'course-files-kept': ({ names, more, folder }) =>
    `Die Dateien des Kurses wurden aktualisiert, deine eigenen bleiben erhalten: ${names}${more > 0 ? ` und ${more} weitere` : ''}. Die Version des Kurses kannst du aus ${folder} kopieren.`,
  'course-not-copied': ({ reason }) => `Die Dateien des Kurses ließen sich nicht in dein Home-Verzeichnis kopieren. Ursache: ${reason}`,
  'file-foreign': () => 'Diese Datei ist kein gespeicherter Cluster. Nichts wurde geändert.',
  'file-damaged': () => 'Diese Datei ist unvollständig oder beschädigt. Nichts wurde geändert.',
  'file-release': ({ found, known }) =>
    `Dieser Cluster braucht Kubernetes ${found}, dieses Lab hat ${known.join(', ')}. Nichts wurde geändert.`,
  'stored-newer': ({ found, known }) =>
    `Die gespeicherten Daten stammen aus einer neueren Version des Labs (Format ${found}; diese liest bis Format ${known}). Es wurde nichts geändert.`,
  'file-version': ({ found, known }) =>
    `Diese Datei stammt aus einer anderen Version des Labs: Sie hat Format ${found}, dieses Lab liest Format ${known}. Nichts wurde geändert.`,
  'file-too-large': ({ mebibytes }) =>
    `Ein gespeicherter Cluster fasst höchstens ${mebibytes} MiB, und dieser ist größer. Nichts wurde geändert.`,
  'file-unsound': ({ part }) => `Diese Datei enthält etwas, das kein Lab speichert (in „${part}“). Nichts wurde geändert.`,
  'not-loaded': ({ reason }) => `Der Browser konnte den Cluster dieser Datei nicht speichern (${reason}). Nichts wurde geändert.`,
  'load-unfinished': ({ reason }) =>
    `Der geladene Cluster ist gespeichert, ließ sich aber nicht entpacken (${reason}). Schaffe Platz und lade die Seite neu.`,
  'not-booted': ({ machine, reason }) => `${machine} ist nicht hochgefahren: ${reason}`,
  'already-on': ({ machine }) => `${machine} ist schon eingeschaltet.`,
  off: ({ machine }) => `${machine} ist ausgeschaltet.`,
  booting: ({ machine }) => `${machine} fährt noch hoch.`,
  stuck: ({ machine }) => `${machine} reagiert nicht. Starte die Maschine zuerst neu.`,
  'no-component': ({ machine, component }) => `Auf ${machine} läuft keine Komponente „${component}“.`,
  'not-visitable': ({ problem, target: { kind, namespace, name, port, path = '/' } }) => {
    const which = `${kind} ${namespace}/${name}`;
    return {
      'not found': `Der ${which} existiert nicht.`,
      'external name': `Der ${which} hat den Typ ExternalName und deshalb keine Pods.`,
      'no TCP port': `Der ${which} hat keinen TCP-Port${port === undefined ? '' : ` ${port}`}, und Besucher nutzen nur TCP.`,
      'no Service for the path': `Der ${which} hat keinen Service für den Pfad ${path}.`,
      'no Ingress controller': `Kein Ingress-Controller ist für den ${which} zuständig.`,
    }[problem];
  },
  'target-unread': ({ reason }) => `Besucher finden ihr Ziel erst, wenn kubectl auf der Workstation funktioniert (${reason}).`,
  'too-many-targets': ({ max }) => `Besucher können höchstens ${max} Ziele haben.`,
};

export const lab: Catalogue['lab'] = {
  describeFact: (fact) => (sentences[fact.what] as (fact: LabFact) => string)(fact),
  machineSays: (machine, message) => `${machine}: ${message}`,
  machinesUnknown: (reason) => `Die Maschinen ließen sich nicht auflisten: ${reason}`,
  time: (reason) => `Zeit: ${reason}`,
  storesNothing: 'Dein Browser kann hier keine Daten speichern. Das Lab funktioniert, beginnt aber bei jedem Besuch von vorn.',
  ownIsNewer: (name) =>
    `Dein Cluster „${name}“ wurde von einer neueren Version des Labs gespeichert und bleibt unverändert. Öffne ihn mit der neueren Version. Hier bekommst du stattdessen einen temporären Cluster.`,
  scenarioKept: (name) =>
    `Ein Szenario hat sich geändert und beginnt von vorn. Deine Dateien findest du unter „Gerettete Dateien“, sein Cluster bleibt als ${name} gespeichert.`,
  ownIsElsewhere:
    'Dein eigener Cluster ist in einem anderen Tab geöffnet, daher ist dieser nur vorübergehend. Lade die Seite neu, um deinen zu übernehmen.',
  noLocks: 'Unter dieser URL kann dein Browser Tabs nicht koordinieren. Öffne denselben Cluster nicht in zwei Tabs.',
  bridge: (detail) => `Bridge: ${detail}`,
};
