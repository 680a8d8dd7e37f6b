/** Warum eine Komponente, eine Maschine oder ein Pod ist, wie es ist. */
import type { Catalogue } from '../catalogue.ts';

export const reasons: Catalogue['reasons'] = {
  why: 'Warum?',
  etcd: {
    leads: (term, quorum, members) =>
      `Dieses Mitglied ist Leader, weil in Amtszeit ${term} mindestens ${quorum} der ${members} Mitglieder es gewählt haben. Solange sie seinen Herzschlag hören, bittet keines von ihnen um Stimmen.`,
    only: 'Dieses Mitglied ist Leader, weil es das einzige ist: Seine eigene Stimme genügt.',
    follows: (leader, term) =>
      `Dieses Mitglied ist Follower, weil ${leader} in Amtszeit ${term} gewählt wurde. Es übernimmt, was ${leader} schreibt, und stimmt neu ab, wenn der Herzschlag ausbleibt.`,
    asks: 'Dieses Mitglied hat länger als seine Wahlfrist keinen Leader gehört, also bittet es die anderen um ihre Stimmen.',
    noLeader: 'Dieses Mitglied kennt keinen Leader und wartet, bis jemand um Stimmen bittet.',
  },
  lease: {
    holds: (lease) => `Er handelt, weil er die Lease hält: Von allen Instanzen handelt nur, wer sie hat. ${lease}`,
    waits: (machine) => `Er wartet, weil die Instanz auf ${machine} die Lease hält. Läuft die ab, übernimmt er.`,
  },
  states: {
    frozen: 'Ein Signal (SIGSTOP) hält den Prozess an. Er merkt nicht, dass die Zeit weitergeht.',
    'back-off': 'Der Prozess hat sich immer wieder beendet; das Kubelet wartet vor jedem neuen Start länger. Warum, steht im Log.',
    unready: 'Der Prozess läuft und sagt von sich selbst, dass er noch nicht arbeiten kann.',
    failed: 'Der Prozess endete mit einem Fehler: Welcher es war, steht im Log.',
    exited: 'Der Prozess hat sich beendet: Warum, steht im Log.',
    stopped: 'Jemand hat den Prozess gestoppt. So bleibt es, bis jemand ihn startet.',
    'no-space': 'Sein Speicher ist voll: Das Mitglied nimmt nichts an, bis wieder Platz und der Alarm aufgehoben ist.',
    corrupt: 'Was das Mitglied gespeichert hat, ist beschädigt, also startet es nicht.',
    removed: 'Dieses Mitglied wurde aus etcd entfernt.',
  },
  noQuorum: 'etcd hat kein Quorum, und ohne das kann ein API-Server weder lesen noch schreiben.',
  machine: {
    off: 'Sie hat keinen Strom.',
    down: 'Ihr Worker in diesem Browser ist von selbst gestorben; schalte sie wieder ein.',
    frozen: 'Ein Signal (SIGSTOP) hält alle ihre Prozesse an.',
    cordoned: 'Sie ist gesperrt (kubectl cordon): Ihre Pods laufen weiter, neue kommen woandershin.',
    notReady: (message) => `Ihr Node ist nicht Ready: ${message}`,
  },
  pod: {
    placed: (node) => `Der Scheduler hat ihn auf ${node} eingeplant`,
    scored: (node, score) => `${node}: ${score} Punkte`,
    onlyChoice: 'kein anderer Node blieb übrig',
    refused: (node, plugin, reason) => `${node}: nein, ${reason} (${plugin})`,
    nowhere: 'Der Scheduler findet keinen Node für ihn',
  },
};
