/** The German translation of ../en/election.ts. */
import type { Catalogue } from '../catalogue.ts';

export const election: Catalogue['election'] = {
  title: 'Wahl auf der Karte',
  subject: 'der Wahl',
  waiting: 'Die etcd-Member wählen gleich einen neuen Leader …',
  detailed: 'Alle Nachrichten',
  whatNext: 'Und dann?',
  silence: {
    power: (leader) => `Der etcd-Leader **${leader}** hat keinen Strom mehr, also bleiben seine Heartbeats aus.`,
    links: (leader) => `Der etcd-Leader **${leader}** ist vom Netzwerk getrennt, also kommen seine Heartbeats nicht mehr an.`,
    process: (leader) => `Der Leader, etcd auf **${leader}**, läuft nicht mehr, also bleiben seine Heartbeats aus.`,
    others: (leader) => `Die Heartbeats des etcd-Leaders **${leader}** kommen nicht mehr an.`,
  },
  handover: (leader, target) => `Der etcd-Leader **${leader}** fordert **${target}** auf, sofort eine Wahl zu beginnen.`,
  split: 'In dieser Runde bekommt kein Kandidat die Mehrheit, also warten die Member und versuchen es erneut.',
  noWinner: 'Kein Member bekommt die Mehrheit der Stimmen, also hat etcd keinen Leader.',
  asksFirst: (member) =>
    `Jeder Follower wartet eine zufällige Zeit, und **${member}** ist zuerst fertig, kandidiert also und bittet um Stimmen.`,
  asks: (member) => `**${member}** kandidiert und bittet um Stimmen.`,
  wins: (member, votes, voters) =>
    `**${member}** hat mit der eigenen ${votes} von ${voters} Stimmen und wird mit dieser Mehrheit der neue etcd-Leader.`,
  writes: (leader, quorum, voters) =>
    `**${leader}** verteilt den nächsten Schreibvorgang, der committed ist, sobald ihn die Mehrheit gespeichert hat: ${quorum} von ${voters} Membern.`,
  appends: (leader, quorum, voters) =>
    `**${leader}** verteilt seinen ersten Log-Eintrag, der committed ist, sobald ihn die Mehrheit gespeichert hat: ${quorum} von ${voters} Membern.`,
  arrows: {
    noHeartbeat: 'Kein Heartbeat',
    handover: 'Übernimm',
    request: 'Wähl mich',
    granted: 'Stimme erteilt',
    append: 'Speichere das',
    stored: 'Gespeichert',
    lost: (member) => `Erreicht ${member} nicht`,
  },
  notes: {
    lost: 'war der Leader',
    waits: 'Follower: wartet auf den Timeout',
    candidate: 'Kandidat: wählt sich selbst',
    voted: 'Follower: hat gewählt',
    won: (votes, voters) => `Leader: ${votes} von ${voters} Stimmen`,
    leaderStored: 'Leader: hat gespeichert',
    followerStored: 'Follower: hat gespeichert',
  },
};
