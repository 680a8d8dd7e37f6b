/** The German translation of ../en/status.ts. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

const cordonedText = (names: readonly string[]): string => {
  if (names.length === 0) return '';
  return names.length > 2 ? `, ${names.length} gesperrt` : `, ${names.join(' und ')} gesperrt`;
};

export const status: Catalogue['status'] = {
  starts: 'Startet',
  resumes: 'Wird geladen',
  works: 'Läuft',
  degraded: 'Eingeschränkt',
  worksWith: (faults) => `Läuft mit ${counted(faults, 'Störung', 'Störungen')}`,
  inactive: {
    scheduler: 'Kein aktiver Scheduler',
    controllers: 'Kein aktiver Controller-Manager',
    both: 'Scheduler und Controller-Manager inaktiv',
  },
  withoutDns: 'Kein DNS',
  noDnsPods: 'CoreDNS hat keine Pods',
  missing: { everything: 'Noch kein Cluster', apiServer: 'Noch kein API-Server', kubeconfig: 'Noch keine kubeconfig' },
  overloaded: 'API-Server überlastet',
  noNodes: 'Noch keine Nodes',
  notConnected: 'Nicht verbunden',
  tryKubectl: 'teste kubectl auf der Workstation',
  noHolder: 'keine Maschine hält die virtuelle IP',
  unknownAddress: 'keine Maschine hat die IP aus deiner kubeconfig',
  noQuorum: 'Kein Quorum',
  planeDown: 'Control Plane ausgefallen',
  noLeader: 'Kein etcd-Leader',
  expired: 'Zertifikate abgelaufen',
  expiredOn: (machines) => `erneuere sie auf ${machines.join(', ')}`,
  notReady: 'Nicht bereit',
  stuck: {
    word: 'Reagiert nicht',
    why: 'Der Thread dieser Maschine in deinem Browser reagiert nicht. Warte, oder starte sie neu: Die Daten auf ihrer Festplatte bleiben erhalten.',
    restart: 'Neu starten',
    restartOf: (machines) => `Neu starten: ${machines}`,
  },
  membersAnswer: (answering, members) => `${answering} von ${members} etcd-Membern erreichbar`,
  nodes: (ready, all, isHeard, cordoned) => `${ready} von ${all} Nodes Ready${isHeard ? '' : ' (letzter Stand)'}${cordonedText(cordoned)}`,
  unnoticed: (count) => `Kubernetes hat es noch nicht bemerkt: ${count}`,
  leads: (machine) => `etcd-Leader: ${machine}`,
  notKept: 'wird nicht gespeichert',
  notSavedYet: 'Noch nicht gespeichert',
  hasLeader: 'etcd hat einen Leader',
  electsLeader: 'wartet auf etcd',
  serversReady: (ready, all) => `${ready} von ${all} API-Servern bereit`,
  machineIs: (machine, state) => `${machine}: ${state}`,
  machinesOff: (machines) =>
    machines.length === 1 ? `${machines[0]} ist aus` : `${machines.slice(0, -1).join(', ')} und ${machines.at(-1)} sind aus`,
  componentIs: (component, machine, state) => `${component} auf ${machine}: ${state}`,
  waits: {
    machine: (machine, state) => `${machine} (${state})`,
    component: (component, machine, state) => `${component} auf ${machine} (${state})`,
    node: (node) => `Node ${node} (noch nicht Ready)`,
    rest: 'Nodes, Add-ons und kubectl',
  },
};
