/** Der Weg einer Anfrage: wo sie vorbeikam, und was dort geschah. */
import type { Catalogue } from '../catalogue.ts';

export const trace: Catalogue['trace'] = {
  places: {
    on: (component, machine) => `${component} auf ${machine}`,
    follower: (machine) => `etcd auf ${machine}, ein Follower`,
    leader: (machine) => `etcd auf ${machine}, der Leader`,
    balancer: 'Load Balancer',
    then: 'Und dann',
  },
  request: {
    unheard: 'Kein API-Server weiß von einer Anfrage dieses Befehls: Er hat keine gesendet, oder niemand hat geantwortet.',
    balanced: (machine) => `Reicht die Verbindung an einen gesunden API-Server weiter: den auf ${machine}.`,
    served: (line, who, stages, code) => `${line}${who ? ` als ${who}` : ''}: ${[...stages, `antwortet mit ${code}`].join(' → ')}.`,
    aggregated: (name) => `Der APIService ${name} nennt einen anderen Server. Ist der verfügbar, geht die Anfrage dorthin.`,
    secondary: 'Ein zweiter API-Server, in einem Pod, antwortet.',
    read: 'Liest, sobald der Leader bestätigt hat, dass er noch führt: So entgeht ihm nichts Neueres.',
  },
  raft: {
    handedOn: (leader) => `Nimmt die Transaktion an und reicht sie an den Leader weiter, ${leader}.`,
    appendedByLeader: (index, term) =>
      `Hängt Eintrag ${index} der Amtszeit ${term} an sein Log auf der Platte an und schickt ihn den Followern.`,
    appended: (index) => `Hängt Eintrag ${index} an sein Log auf der Platte an und meldet es.`,
    committed: (revision) =>
      `Mehr als die Hälfte der Mitglieder hat den Eintrag: Er gilt und wird als Revision ${revision} angewandt. Watches erfahren davon.`,
  },
  consequences: {
    reconciled: (object) => `Erfährt über seinen Watch von ${object}, vergleicht, was ist, mit dem, was sein soll, und schreibt.`,
    written: (verb, object, others) =>
      `${verb} ${object}${others > 0 ? ` (und ${others} weitere dieser Art; verfolgt wird dieser Fall)` : ''}, wie zuvor über etcd.`,
    scheduled: (node) =>
      `Erfährt über seinen Watch vom Pod, wägt die Nodes ab und wählt${node === undefined ? ' einen' : ` ${node}`}. Er startet nichts.`,
    bound: 'Nimmt die Wahl des Schedulers entgegen: spec.nodeName des Pods wird geschrieben, wie zuvor über etcd.',
    synced: 'Erfährt über seinen Watch, dass der Pod ihm gehört, bereitet die Volumes vor und lässt ihn von der Runtime starten.',
    sandboxed: 'Baut die Sandbox des Pods: Netzwerk-Namespace, Adresse, den Pause-Container.',
    pulled: (image) => `Holt das Image ${image}.`,
    started: (container) => `Startet den Container ${container}.`,
    reported: (pod) => `Nimmt den Bericht des Kubelets entgegen: Die Container von ${pod} laufen.`,
  },
};
