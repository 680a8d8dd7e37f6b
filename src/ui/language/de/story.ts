/** Was folgt, wenn etcd seinen Leader verliert, und die Einladung, es zu versuchen. */
import type { Catalogue } from '../catalogue.ts';

const seconds = (ms: number): string => (Math.max(0, ms) / 1_000).toFixed(1).replace('.', ',');
const tooFew = (together: number, members: number, quorum: number): string =>
  `${together} von ${members} Mitgliedern ${together === 1 ? 'kann' : 'können'} zusammenarbeiten, weniger als das Quorum von ${quorum}: Niemand kann gewählt werden, und nichts wird geschrieben, bis ein weiteres zurück ist.`;

const lost = {
  power: (machine: string, term: number) => `${machine} hat keinen Strom mehr; dort war der etcd-Leader der Amtszeit ${term}.`,
  links: (machine: string, term: number) =>
    `${machine}, etcd-Leader der Amtszeit ${term}, erreicht kein Quorum mehr: Er kann nichts mehr bestätigen und tritt zurück, sobald er es merkt.`,
  process: (machine: string, term: number) => `etcd auf ${machine} läuft nicht weiter; es war Leader der Amtszeit ${term}.`,
  others: (machine: string, term: number) => `${machine} war etcd-Leader der Amtszeit ${term}, und von den anderen sind zu wenige übrig.`,
};
const returns = {
  power: (machine: string) => `${machine} hat wieder Strom und startet mit dem, was gespeichert war.`,
  links: (machine: string) => `${machine} erreicht die anderen wieder.`,
  process: (machine: string) => `etcd auf ${machine} läuft wieder.`,
  others: () => 'Genug Mitglieder sind zurück.',
};

export const story: Catalogue['story'] = {
  sentences: {
    lost: (loss, machine, term) => lost[loss](machine, term),
    returns: (loss, machine) => returns[loss](machine),
    waits: (others) =>
      `Die anderen ${others} Mitglieder hören keinen Herzschlag mehr und warten, bis ihre Wahlfrist abläuft: 1 bis 2\u00a0s.`,
    tooFew,
    quorumLost: (together, members, quorum) => `Das Quorum ist verloren: ${tooFew(together, members, quorum)}`,
    quorumBack: (together, members) =>
      `${together} von ${members} Mitgliedern können wieder zusammenarbeiten: ein Quorum, das einen Leader wählt.`,
    asks: (machine) => `${machine} hat lange genug gewartet und bittet die anderen um ihre Stimmen.`,
    elected: (machine, term, afterMs, together, members) =>
      `${machine} ist zum Leader der Amtszeit ${term} gewählt, ${seconds(afterMs)}\u00a0s nach dem Verlust. ${together} von ${members} Mitgliedern sind ein Quorum: Nichts Bestätigtes ist verloren, und Schreiben geht weiter.`,
    backends: (healthy, all) => `Der Load Balancer schickt Anfragen an ${healthy} von ${all} API-Servern: kubectl arbeitet weiter.`,
    leaseTaken: (component, machine) =>
      `Die Lease von ${component} war abgelaufen; der Standby auf ${machine} hat sie übernommen und handelt jetzt.`,
    notReady: (machine) => `Der Node ${machine} ist NotReady: Seine Lease wurde eine Weile nicht erneuert.`,
    follows: (machine, leader, entry, hadEnded) =>
      `etcd auf ${machine} ${hadEnded ? 'hat sein Log wiederhergestellt und ' : ''}folgt ${leader}; sein Log steht bei Eintrag ${entry}.`,
    writesGoOn: (leader) => `${leader} führt, und Schreiben geht weiter.`,
    leadsAgain: (machine) => `${machine} ist zurück und führt wieder.`,
    isBack: (machine, leader) => `${machine} ist zurück. Leader bleibt ${leader}: Nur ein Verlust ändert das.`,
  },
  seconds: (ms) => `${seconds(ms)} s`,
  sinceLoss: (ms) => `${seconds(ms)} Lab-s seit dem Verlust`,
  heads: { noQuorum: 'Kein Quorum', waiting: 'Kein Leader', led: 'Ein neuer Leader', returning: 'Auf dem Rückweg', over: 'Zurück' },
  steps: 'Was daraus folgt',
  invitation: 'Einladung',
  inBrief: 'Einladung, kurz',
  next: 'Und jetzt:',
  switchItOn: 'Schalte sie wieder ein und sieh zu, wie sie aufholt.',
  tryIt: 'Probier es aus.',
  onceMore: 'Noch einmal.',
  cutLeader: (machine) =>
    `Schalte ${machine} den Strom ab: Dort läuft der Leader von etcd. Sieh zu, wer übernimmt. Deine Pods merken nichts.`,
  cutOnly: (machine) =>
    `Schalte ${machine} den Strom ab, der einzigen, und sieh zu, wie kubectl keine Antwort bekommt. Deine Pods merken nichts.`,
  kill: 'Leader abschießen',
  killMeans: (machine) => `: ${machine} den Strom abschalten`,
  switchOn: (machine) => `${machine} wieder einschalten`,
  heal: 'Netz heilen',
};
