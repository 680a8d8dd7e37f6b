/** Die Cluster-Ansicht. */
import type { Catalogue } from '../catalogue.ts';

export const map: Catalogue['map'] = {
  title: 'Karte des Clusters',
  scenes: {
    label: 'Ansicht',
    more: 'Mehr',
    access: 'Zugriff',
    scheduling: 'Scheduling',
    workloads: 'Workloads',
    service: 'Service',
    node: 'Node',
    cluster: 'Cluster',
  },
  hidden: 'Die Karte bleibt ausgeblendet, bis du den Fehler benannt hast.',
  panelHidden: 'Dieser Bereich bleibt ausgeblendet, bis du den Fehler benannt hast. Nutze das Terminal.',
  noMachines: {
    failed: 'Es läuft keine Maschine, weil das Lab nicht starten konnte.',
    waiting: 'Die Maschinen starten.',
  },
  rows: { 'control-plane': 'Control-Plane-Nodes', etcd: 'etcd-Hosts', worker: 'Worker-Nodes' },
  notes: {
    workstation: 'Hier läuft dein Terminal',
    apiServer: 'Bedient die Kubernetes-API',
    loops: 'Verteilen Pods und halten den Sollzustand',
    etcd: 'Speichert jedes Objekt',
    agents: 'Jeder Node hat diese drei',
    agentsAgain: 'Container und Netzwerk',
    kubelets: 'Auch Worker-Nodes verbinden sich hier',
    pods: 'Pods nach Owner',
    yourPods: 'Deine Pods und Add-ons',
  },
  tags: {
    silent: ': nicht erreichbar',
    isolated: 'isoliert',
    apart: (others) => ['getrennt', ` mit ${others} weiteren`],
    cordoned: ['gesperrt', ': keine neuen Pods'],
  },
  parts: {
    on: (machine) => ` auf ${machine},`,
    controllerManager: 'Controller-Manager',
    lease: 'Nach dieser Zeit läuft die Lease ab, wenn sie nicht erneuert wird',
    unsafe: 'unsicher',
    unsafeMeans: 'Mit --unsafe-no-fsync gehen bei einem Stromausfall bestätigte Schreibvorgänge verloren',
    term: (term) => `Term ${term}`,
    hops: (numbers) => `, Station ${numbers}`,
  },
  balancer: {
    name: 'Load Balancer',
    ready: (healthy, all) => `${healthy} von ${all} bereit`,
    serversReady: (healthy, all) => `${healthy} von ${all} API-Servern bereit`,
  },
  pods: {
    label: (name, namespace, status) => `Pod ${name} in ${namespace}, ${status}`,
    versions: { new: 'neu', old: 'alt' },
    all: 'Pods',
    others: 'weitere Pods',
    stale: 'zuletzt gemeldet, bevor der Node ausfiel',
    counted: (ready, all, machine) => `${ready}/${all} bereit auf ${machine}: Pods im Dashboard anzeigen`,
    simulated: { checked: 'simuliertes Image', unchecked: 'simuliertes Image: Ports und Befehl wurden nicht geprüft' },
    menuHint: 'Aktionen: Rechtsklick, langes Drücken oder Umschalt+F10',
  },
};
