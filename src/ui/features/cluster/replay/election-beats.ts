/** Tells a recorded election in a few steps for the map. Every arrow is a message that a member sent, except for the missing heartbeats. Pure. */
import { electionTexts } from '#texts/en/election.ts';
import { quorumFacts } from '#diagnoses';
import type { FailoverStory } from '../../../model/failover-story.ts';
import type { Beat, BeatArrow } from '../../../model/trace/beats/beat.ts';
import type { Span } from '../../../model/trace/followed-request.ts';
import { count } from '../../../model/trace/span-fields.ts';
import { committingReplies, isSent, termOf, type Election } from './election-spans.ts';
import { receiverOf, senderOf } from './election-steps.ts';
import type { MemberRole } from './recording.ts';

export interface ElectionBeat extends Beat {
  readonly roles: Readonly<Record<string, MemberRole>>;
  readonly term: number;
}

/** The roles and the notes that differ from those of an ordinary follower, by machine. */
interface Draft extends Pick<ElectionBeat, 'id' | 'text' | 'arrows' | 'term' | 'roles' | 'halt'> {
  readonly actor: string;
  readonly notes?: Readonly<Record<string, string>>;
}

const memberOf = (machine: string): string => `${machine}/etcd`;
const distinct = (names: readonly string[]): string[] => [...new Set(names)].filter((name) => name !== '');
const allAs = <T>(names: readonly string[], value: T): Record<string, T> => Object.fromEntries(names.map((name) => [name, value]));

/** One arrow for each pair of members. */
function arrowsOf(spans: readonly Span[], label: string, { delivered }: Election): BeatArrow[] {
  const arrows = spans.map((span) => {
    const hasFailed = !delivered.has(span.spanId);
    const ends = { from: memberOf(senderOf(span)), to: memberOf(receiverOf(span)) };
    return { ...ends, label: hasFailed ? electionTexts().arrows.lost(receiverOf(span)) : label, hasFailed };
  });
  const lastOfEach = [...new Map(arrows.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow])).values()];
  return lastOfEach.sort((a, b) => Number(a.hasFailed) - Number(b.hasFailed));
}

function openingOf(election: Election, story: Pick<FailoverStory, 'lost' | 'loss'> | undefined): Draft[] {
  const texts = electionTexts();
  const [heartbeat] = election.heartbeats;
  const handover = election.events.find((span) => isSent(span, 'timeoutNow'));
  if (handover) {
    const actor = senderOf(handover);
    const arrows = arrowsOf([handover], texts.arrows.handover, election);
    return [
      {
        id: 'handover',
        text: texts.handover(actor, receiverOf(handover)),
        actor,
        arrows,
        term: termOf(handover),
        roles: { [actor]: 'leader' },
      },
    ];
  }
  if (!heartbeat) return [];
  const actor = senderOf(heartbeat);
  const loss = story?.lost.machine === actor && story.lost.term === termOf(heartbeat) ? story.loss : 'others';
  const followers = distinct(election.heartbeats.map(receiverOf));
  const arrows = followers.map((name) => ({ from: memberOf(actor), to: memberOf(name), label: texts.arrows.noHeartbeat, hasFailed: true }));
  return [
    {
      id: 'silence',
      text: texts.silence[loss](actor),
      actor,
      arrows,
      term: termOf(heartbeat),
      roles: {},
      notes: allAs(followers, texts.notes.waits),
    },
  ];
}

/** The requests of the last round that nobody won. A pre-vote doesn't start a term. */
function failedRoundOf(election: Election, requests: readonly Span[], text: string): Draft {
  const last = requests.at(-1)!;
  const round = requests.filter((span) => termOf(span) === termOf(last));
  const isVote = isSent(last, 'vote');
  return {
    id: 'undecided',
    text,
    actor: senderOf(last),
    arrows: arrowsOf(round, electionTexts().arrows.request, election),
    term: termOf(last) - Number(!isVote),
    roles: allAs(distinct(round.map(senderOf)), isVote ? 'candidate' : 'pre-candidate'),
  };
}

function victoryOf(election: Election, win: Span): Draft[] {
  const { events, delivered, firstWrite, heartbeats } = election;
  const texts = electionTexts();
  const actor = senderOf(win);
  const term = termOf(win);
  const own = events.filter((span) => termOf(span) === term);
  const replies = own.filter((span) => receiverOf(span) === actor && delivered.has(span.spanId));
  const granted = replies.filter((span) => isSent(span, 'voteReply') && span.attributes['raft.granted'] === true);
  const voters = count(win, 'election.voters');
  const { quorum } = quorumFacts(voters);
  const deciding = granted.slice(0, quorum - 1);
  const campaigns = events.filter((span) => isSent(span, 'preVote', 'vote'));
  const wasFirst = heartbeats.length > 0 && senderOf(campaigns[0]!) === actor && campaigns.every((span) => termOf(span) === term);
  const requests = own.filter((span) => isSent(span, 'vote') && senderOf(span) === actor);
  const asks: Draft = {
    id: 'asks',
    text: (wasFirst ? texts.asksFirst : texts.asks)(actor),
    actor,
    arrows: arrowsOf(requests, texts.arrows.request, election),
    term,
    roles: { [actor]: 'candidate' },
    notes: { [actor]: texts.notes.candidate },
  };
  const led = { actor, term, roles: { [actor]: 'leader' } } as const;
  const notes = { ...allAs(deciding.map(senderOf), texts.notes.voted), [actor]: texts.notes.won(quorum, voters) };
  const wins: Draft = {
    ...led,
    id: 'wins',
    text: texts.wins(actor, quorum, voters),
    arrows: arrowsOf(deciding, texts.arrows.granted, election),
    notes,
  };
  const storedWrite = firstWrite && committingReplies(election, firstWrite);
  const stored = storedWrite ?? committingReplies(election, undefined);
  if (!stored) return [asks, wins];
  const storing = distinct(stored.map(senderOf));
  const appends = own.filter((span) => isSent(span, 'append') && delivered.has(span.spanId) && storing.includes(receiverOf(span)));
  const writes: Draft = {
    ...led,
    id: 'writes',
    text: (storedWrite ? texts.writes : texts.appends)(actor, quorum, voters),
    arrows: [...arrowsOf(appends, texts.arrows.append, election), ...arrowsOf(stored, texts.arrows.stored, election)],
    notes: { ...allAs(storing, texts.notes.followerStored), [actor]: texts.notes.leaderStored },
  };
  return [asks, wins, writes];
}

/** `story` says how the last leader was lost. */
export function electionBeats(election: Election, story: Pick<FailoverStory, 'lost' | 'loss'> | undefined): ElectionBeat[] {
  const { heartbeats, events, win } = election;
  const texts = electionTexts();
  const members = distinct([...heartbeats, ...events].flatMap((span) => [senderOf(span), receiverOf(span)]));
  const votes = events.filter((span) => isSent(span, 'vote') && (!win || termOf(span) < termOf(win)));
  const drafts = openingOf(election, story);
  if (win && votes.length > 0) drafts.push(failedRoundOf(election, votes, texts.split));
  if (win) drafts.push(...victoryOf(election, win));
  else {
    const requests = votes.length > 0 ? votes : events.filter((span) => isSent(span, 'preVote'));
    drafts.push({ ...failedRoundOf(election, requests, texts.noWinner), halt: 'stuck' });
  }

  const speakers = distinct([...events.map(senderOf), ...heartbeats.map(receiverOf)]);
  const oldLeader = heartbeats[0] && senderOf(heartbeats[0]);
  const silent = oldLeader !== undefined && (!win || senderOf(win) !== oldLeader) ? [oldLeader] : [];
  return drafts.map(({ actor, notes: ownNotes, roles, ...rest }) => {
    // An old leader that comes back and answers in the new term is a follower.
    const answers = (name: string): boolean => events.some((span) => senderOf(span) === name && termOf(span) === rest.term);
    const lost = silent.filter((name) => !win || rest.term < termOf(win) || !answers(name));
    const notes = { ...allAs(lost, texts.notes.lost), ...ownNotes };
    return {
      ...rest,
      actor: { target: memberOf(actor), kind: 'etcd', note: notes[actor] ?? '' },
      others: members.filter((name) => name !== actor).map((name) => ({ target: memberOf(name), note: notes[name] })),
      roles: { ...allAs(speakers, 'follower' as const), ...allAs(lost, 'lost' as const), ...roles },
    };
  });
}
