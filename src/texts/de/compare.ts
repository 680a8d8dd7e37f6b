/** The German translation of ../en/compare.ts. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

export const compare: Catalogue['compare'] = {
  label: 'Vergleich',
  titles: {
    topology: 'etcd: stacked oder external?',
    members: (left, right) => `${left} oder ${right} etcd-Member?`,
    other: 'Zwei Topologien nebeneinander',
  },
  lead: 'Beide Cluster haben dieselbe Uhr und bekommen dieselben Störungen.',
  sides: { left: 'Links', right: 'Rechts' },
  members: (count) => `${count} Member`,
  quorum: (quorum, members) => `etcd speichert den Cluster-Zustand. Nötig ist die Mehrheit (Quorum): ${quorum}\u00a0von\u00a0${members}.`,
  choice: {
    title: 'Wähle zwei Topologien',
    pairs: { topology: 'Stacked oder external', members: '3 oder 5 Member' },
    topology: 'etcd',
    controlPlanes: 'Control-Plane-Nodes',
    etcdMembers: 'etcd-Hosts',
    start: 'Beide starten',
    kept: 'Dein eigener Cluster ist so lange angehalten und bleibt erhalten.',
    ownBoots: 'Erst muss dein eigener Cluster fertig starten.',
    readonly: 'Dieses Lab ist schreibgeschützt, deshalb kannst du keine Cluster starten.',
  },
  switches: {
    title: 'In beiden ausschalten',
    only: (side) => `nur ${side}`,
    zone: (zone) => `ganz ${zone}`,
    zoneSpares: 'außer Load Balancer und Workstation',
    allOn: 'Alle einschalten',
    ask: 'kubectl in beiden ausführen',
    end: 'Vergleich beenden',
  },
  fork: {
    title: 'Probiere zwei verschiedene Dinge aus',
    lead: (origin) =>
      `Beide Cluster starten am selben Punkt: ${origin}. Jeder hat sein eigenes Terminal und eigene Schalter. Dein eigener Cluster ist angehalten.`,
    starting: 'Beide Cluster starten …',
    names: ['Cluster A', 'Cluster B'],
    power: (machine) => `Strom für ${machine}`,
    unscheduled: 'Ohne Node',
    morePods: (count) => `und ${count} weitere`,
    end: 'Vergleich beenden',
  },
  picture: {
    label: 'Die Control Plane des Clusters',
    leader: (machine) => `${machine} ist der etcd-Leader`,
    noLeader: 'etcd hat keinen Leader',
  },
  verdicts: {
    starts: 'Startet …',
    works: 'kubectl funktioniert.',
    noLeader: 'kubectl wartet.',
    noQuorum: 'kubectl schlägt fehl.',
    noServer: 'kubectl schlägt fehl.',
  },
  because: {
    starts: () => '',
    works: (answering, members, servers) =>
      `${answering === members ? 'etcd ist vollzählig' : `${answering} von ${members} Membern bilden ein Quorum`}, und ${counted(servers, 'API-Server ist', 'API-Server sind')} bereit.`,
    noLeader: () => 'etcd wählt einen Leader.',
    noQuorum: (answering, members) => `${answering} von ${counted(members, 'Member', 'Membern')} ist kein Quorum.`,
    noServer: () => 'etcd hat sein Quorum, aber kein API-Server ist bereit.',
  },
  unnoticed: 'Der Load Balancer nutzt noch einen ausgefallenen, also kann kubectl hängen.',
  brief: { starts: 'startet', works: 'läuft', noLeader: 'kein Leader', noQuorum: 'kein Quorum', noServer: 'kein API-Server' },
  answer: {
    again: 'Ein Cluster bemerkt einen Ausfall erst nach etwa 10\u00a0s, manchmal später. Führe kubectl noch einmal aus.',
    unasked: 'kubectl wurde noch nicht ausgeführt.',
    waits: 'kubectl wartet …',
    paused: 'Die Zeit ist angehalten. Die Antwort kommt, sobald du fortsetzt.',
  },
  status: {
    whole: 'Zwei Cluster, eine Uhr',
    faults: 'Dieselben Störungen in beiden',
    kept: 'dein eigener Cluster ist angehalten',
  },
  off: (names) => `${names} aus`,
  on: (names) => `${names} an`,
  table: {
    label: 'Kosten und Ausfalltoleranz',
    cost: 'Benötigte Maschinen',
    besides: 'dazu Load Balancer und Worker',
    losses: {
      anyOne: 'Eine Maschine fällt aus',
      twoPlanes: 'Zwei Control-Plane-Nodes fallen aus',
      twoMembers: 'Zwei etcd-Member fallen aus',
      zone: 'Eine von drei Zonen fällt aus',
    },
    outcomes: {
      works: 'kubectl läuft nach einer Pause',
      oneServer: 'ein API-Server genügt',
      noQuorum: 'kein Quorum: kubectl schlägt fehl',
      noServer: 'kein API-Server: kubectl schlägt fehl',
    },
  },
  time: { label: 'Zeit beider Cluster', marks: 'Was geschah' },
  shells: { label: 'Terminals beider Cluster', tab: (side) => `Workstation, ${side}`, leave: 'F6 verlässt das Terminal.' },
};
