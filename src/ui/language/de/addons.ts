/** Add-ons: wozu jedes da ist und wie es ihm geht. */
import type { Catalogue } from '../catalogue.ts';

export const addons: Catalogue['addons'] = {
  heading: 'Add-ons',
  intro: 'Add-ons sind Gäste: gewöhnliche Objekte, die du aus einer Datei anlegst. Der Cluster läuft auch ohne sie.',
  about: {
    'metrics-server':
      'Nur das jeweilige Kubelet weiß, wie viel CPU und Speicher seine Pods brauchen. metrics-server sammelt die neuesten Werte für kubectl top, Autoscaler und dieses Dashboard.',
    monitoring:
      'Kubernetes hebt seine Metriken nicht auf. Prometheus sammelt sie bei allen Komponenten, speichert sie für Diagramme und schlägt Alarm.',
    ingress:
      'Ein Ingress tut von allein nichts. Dieser Controller liest ihn und reicht Anfragen von außen an Pods weiter, nach Host und Pfad.',
    storage:
      'Ein Volume der Klasse standard bleibt auf seinem Node. Ein Dateiserver und ein CSI-Treiber bringen die Klasse shared: Ihre Volumes erreichen jeden Node und können wachsen.',
    logging:
      'Ein Log liegt auf seinem Node und wird mit seinem Pod gelöscht. Ein Agent auf jedem Node kopiert die Zeilen in einen Speicher, wo du sie später durchsuchen kannst.',
    dashboard: 'Ein Dashboard darf, was sein Konto darf. Hier kommen zwei ServiceAccounts dazu: admin darf alles, viewer darf nur lesen.',
  },
  phases: { unknown: 'noch unbekannt', absent: 'nicht installiert', unready: 'nicht bereit', ready: 'bereit' },
  title: (name, phase) => `Das Add-on ${name} ist ${phase}`,
  unready: (name) => `Kein Pod von ${name} ist bereit. Der Start kann eine Minute dauern; dauert er länger, zeigt der Link den Grund.`,
  apply: (name) => `${name} installieren`,
  delete: (name) => `${name} entfernen`,
  askAs: (account) => `Das Dashboard als ${account} benutzen`,
  usage: {
    cpu: 'CPU genutzt',
    memory: 'Speicher genutzt',
    missing: (name) => `Requests sind, was Pods reservieren. Was wirklich genutzt wird, siehst du erst, wenn ${name} bereit ist.`,
  },
};
