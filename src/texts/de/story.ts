/** The German translation of ../en/story.ts. */
import type { Catalogue } from '../catalogue.ts';
import { decimal } from './decimal.ts';

const seconds = (ms: number): string => decimal((Math.max(0, ms) / 1_000).toFixed(1));
const tooFew = (together: number, members: number, quorum: number): string =>
  `${together === 0 ? 'Kein Member' : `Nur ${together} von ${members} Membern`} ${together <= 1 ? 'ist' : 'sind'} verfügbar, das Quorum liegt bei ${quorum}. etcd kann weder einen Leader wählen noch schreiben, bis genug Member zurück sind.`;

const lost = {
  power: (machine: string, term: number) => `${machine}, der etcd-Leader in Term ${term}, hat keinen Strom mehr.`,
  links: (machine: string, term: number) =>
    `${machine}, der etcd-Leader in Term ${term}, erreicht kein Quorum mehr. Er kann nichts mehr committen und tritt zurück, sobald er es merkt.`,
  process: (machine: string, term: number) => `etcd auf ${machine}, der Leader in Term ${term}, läuft nicht mehr.`,
  others: (machine: string, term: number) =>
    `${machine} war der etcd-Leader in Term ${term}, aber zu viele andere Member sind ausgefallen.`,
};
const returns = {
  power: (machine: string) => `${machine} hat wieder Strom und bootet von der Festplatte.`,
  links: (machine: string) => `${machine} erreicht die anderen Member wieder.`,
  process: (machine: string) => `etcd auf ${machine} läuft wieder.`,
  others: () => 'Genug Member sind zurück.',
};

export const story: Catalogue['story'] = {
  sentences: {
    lost: (loss, machine, term) => lost[loss](machine, term),
    returns: (loss, machine) => returns[loss](machine),
    waits: (others, fromMs, toMs) =>
      `Die anderen ${others} Member empfangen keine Heartbeats mehr und warten ihr Election-Timeout ab: ${decimal(fromMs / 1_000)} bis ${decimal(toMs / 1_000)}\u00a0s.`,
    tooFew,
    quorumLost: (together, members, quorum) => `etcd hat das Quorum verloren. ${tooFew(together, members, quorum)}`,
    quorumBack: (together, members) =>
      `${together} von ${members} Membern sind wieder verfügbar. Das ist ein Quorum, also können sie einen Leader wählen.`,
    asks: (machine) => `Auf ${machine} läuft das Election-Timeout ab, und das Member bittet die anderen um ihre Stimmen.`,
    asksToo: (first, machine) => `${first} hat nicht gewonnen, und auch auf ${machine} ist das Election-Timeout abgelaufen.`,
    elected: (machine, term, afterMs, together, members) =>
      `${machine} wird zum Leader für Term ${term} gewählt, ${seconds(afterMs)}\u00a0s nach dem Ausfall. ${together} von ${members} Membern sind ein Quorum: Schreiben funktioniert wieder, und keine committete Änderung geht verloren.`,
    backends: (healthy, all) =>
      `Der Load Balancer schickt Anfragen ab jetzt an ${healthy} von ${all} API-Servern, also muss kubectl nicht mehr auf den ausgefallenen warten.`,
    leaseTaken: (component, machine) =>
      `Die Lease von ${component} ist abgelaufen. Der Standby auf ${machine} hat sie übernommen und ist jetzt aktiv.`,
    notReady: (machine) => `Der Node ${machine} ist NotReady, weil sein Kubelet die Lease nicht mehr erneuert.`,
    follows: (machine, leader, entry, hadEnded) =>
      `etcd auf ${machine} ${hadEnded ? 'hat sein Log wiederhergestellt und ' : ''}folgt ${leader}. Sein Log ist bei Eintrag ${entry}.`,
    writesResume: (leader) => `${leader} ist der Leader, und Schreiben funktioniert wieder.`,
    leadsAgain: (machine) => `${machine} ist zurück und wieder der Leader.`,
    isBack: (machine, leader) => `${machine} ist zurück. ${leader} bleibt Leader, bis er ausfällt, herunterfährt oder die Rolle übergibt.`,
  },
  seconds: (ms) => `${seconds(ms)} s`,
  sinceLoss: (ms) => `${seconds(ms)} s seit dem Ausfall`,
  heads: {
    noQuorum: 'Kein Quorum',
    waiting: 'Kein Leader',
    led: 'Der Cluster läuft weiter',
    returning: 'Wiederherstellung läuft',
    over: 'etcd ist wiederhergestellt',
  },
  steps: 'Ablauf des Failovers',
  replay: 'Wahl ansehen',
  switchOn: (machine) => `${machine} einschalten`,
  heal: 'Netzwerk wiederherstellen',
};
