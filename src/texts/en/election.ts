/** An election on the map: one sentence for each step, with the labels of its arrows and the notes on its members. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  title: 'Election on the map',
  /** It follows "Replaying". */
  subject: 'the election',
  waiting: 'Waiting for the etcd members to elect a new leader…',
  detailed: 'Every message',
  whatNext: 'What’s next',
  /** Keyed by how the leader was lost. */
  silence: {
    power: (leader: string) => `The etcd leader, **${leader}**, has lost power, so its heartbeats stop.`,
    links: (leader: string) => `The etcd leader, **${leader}**, is cut off, so its heartbeats stop arriving.`,
    process: (leader: string) => `The leader, etcd on **${leader}**, has stopped running, so its heartbeats stop.`,
    others: (leader: string) => `The heartbeats from the etcd leader, **${leader}**, stop arriving.`,
  },
  handover: (leader: string, target: string) => `The etcd leader, **${leader}**, tells **${target}** to start an election right away.`,
  split: 'No candidate gets a majority in this round, so the members wait and try again.',
  noWinner: 'No member gets a majority of the votes, so etcd has no leader.',
  asksFirst: (member: string) =>
    `Each follower waits a random time, and **${member}** is done first, so it becomes a candidate and asks for votes.`,
  asks: (member: string) => `**${member}** becomes a candidate and asks for votes.`,
  wins: (member: string, votes: number, voters: number) =>
    `**${member}** has ${votes} of ${voters} votes, counting its own, and that majority makes it the new etcd leader.`,
  writes: (leader: string, quorum: number, voters: number) =>
    `**${leader}** sends out the next write, which is committed once a majority has stored it: ${quorum} of ${voters} members.`,
  appends: (leader: string, quorum: number, voters: number) =>
    `**${leader}** sends out its first log entry, which is committed once a majority has stored it: ${quorum} of ${voters} members.`,
  arrows: {
    noHeartbeat: 'No heartbeat',
    handover: 'Take over',
    request: 'Vote for me',
    granted: 'Vote granted',
    append: 'Store this',
    stored: 'Stored',
    lost: (member: string) => `Doesn’t reach ${member}`,
  },
  notes: {
    lost: 'was the leader',
    waits: 'follower: waits for its timeout',
    candidate: 'candidate: votes for itself',
    voted: 'follower: has voted',
    won: (votes: number, voters: number) => `leader: ${votes} of ${voters} votes`,
    leaderStored: 'leader: has stored it',
    followerStored: 'follower: has stored it',
  },
};

export const electionTexts = defineTexts('election', english);
