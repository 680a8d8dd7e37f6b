// The vectors' forms of messages, entries, snapshots and configurations, and how they become the core's.

import type { Configuration, Entry, Message, Snapshot } from '#raft';
import { asList, asNumber, asObject, asString, numbers, onlyFields, type Json, type JsonObject } from './strict.ts';

export const confFields = ['voters', 'learners'];

export function readConf(from: JsonObject, where: string): Configuration {
  return { voters: numbers(from['voters'] ?? [], `${where}.voters`), learners: numbers(from['learners'] ?? [], `${where}.learners`) };
}

export function writeConf({ voters, learners }: Configuration): JsonObject {
  return { voters: [...voters], learners: [...learners] };
}

/** An entry of the log as a row: term, kind and data. */
export function writeRow({ term, kind, data }: Entry): Json[] {
  return [term, kind === 'conf' ? kind : data === '' ? 'noop' : 'data', data];
}

export function writeEntry({ index, term, kind, data }: Entry): JsonObject {
  return kind === 'conf' ? { index, term, kind, data } : { index, term, data };
}

export function readEntry(value: Json, where: string): Entry {
  const from = asObject(value, where);
  onlyFields(from, ['index', 'term', 'data', 'kind'], where, ['index', 'term']);
  const kind = from['kind'] === 'conf' ? 'conf' : 'normal';
  return { index: asNumber(from['index'], where), term: asNumber(from['term'], where), kind, data: asString(from['data'] ?? '', where) };
}

export function readSnapshot(value: Json | undefined, where: string): Snapshot {
  const from = asObject(value, where);
  onlyFields(from, ['index', 'term', 'data', 'conf', ...confFields], where);
  const data = asString(from['data'] ?? '', where);
  const conf = readConf(from['conf'] === undefined ? from : asObject(from['conf'], where), where);
  return { index: asNumber(from['index'], where), term: asNumber(from['term'], where), conf, data };
}

/** Fields of each kind of message, besides type, from, to and term. */
const messageFields: Record<string, readonly string[]> = {
  append: ['index', 'logTerm', 'commit', 'entries'],
  appendReply: ['index', 'success', 'hintIndex', 'hintTerm', 'commit'],
  heartbeat: ['commit', 'ctx'],
  heartbeatReply: ['ctx'],
  vote: ['index', 'logTerm', 'transfer'],
  preVote: ['index', 'logTerm', 'transfer'],
  voteReply: ['granted'],
  preVoteReply: ['granted'],
  snapshot: ['snapshot'],
  timeoutNow: [],
  propose: ['entries', 'data'],
  readIndex: ['ctx'],
  readIndexReply: ['index', 'ctx'],
};

/** Checks that a message pattern of a vector names nothing unknown. */
export function checkPattern(pattern: JsonObject, where: string): JsonObject {
  const type = pattern['type'];
  const known = type === undefined ? Object.values(messageFields).flat() : messageFields[asString(type, where)];
  if (known === undefined) throw new Error(`${where}: unknown message type "${String(type)}"`);
  onlyFields(pattern, ['type', 'from', 'to', 'term', ...known], where);
  return pattern;
}

/** A message of the core from a vector's; fields left out are 0, false or empty. */
export function readMessage(value: Json, where: string, roundOf: (ctx: string) => number): Message {
  const m = checkPattern(asObject(value, where), where);
  const n = (name: string): number => asNumber(m[name] ?? 0, `${where}.${name}`);
  const s = (name: string): string => asString(m[name] ?? '', `${where}.${name}`);
  const head = { from: n('from'), to: n('to'), term: n('term') };
  const type = asString(m['type'], where) as Message['type'];
  switch (type) {
    case 'append': {
      const entries = asList(m['entries'] ?? [], where).map((entry) => readEntry(entry, where));
      return { type, ...head, index: n('index'), logTerm: n('logTerm'), commit: n('commit'), entries };
    }
    case 'appendReply': {
      const success = m['success'] === true;
      const reply = { type, ...head, index: n('index'), success } as const;
      return success ? reply : { ...reply, hintIndex: n('hintIndex'), hintTerm: n('hintTerm') };
    }
    case 'heartbeat':
      return { type, ...head, commit: n('commit'), round: roundOf(s('ctx')) };
    case 'heartbeatReply':
      return { type, ...head, round: roundOf(s('ctx')) };
    case 'readIndex':
      return { type, ...head, ctx: s('ctx') };
    case 'vote':
    case 'preVote':
      return { type, ...head, index: n('index'), logTerm: n('logTerm'), transfer: m['transfer'] === true };
    case 'voteReply':
    case 'preVoteReply':
      return { type, ...head, granted: m['granted'] === true };
    case 'snapshot':
      return { type, ...head, snapshot: readSnapshot(m['snapshot'], `${where}.snapshot`) };
    case 'timeoutNow':
      return { type, ...head };
    case 'propose': {
      const texts = m['entries'] === undefined ? [s('data')] : asList(m['entries'], where).map(proposedData);
      return { type, ...head, term: 0, entries: texts.map((data) => ({ kind: 'normal', data })) };
    }
    case 'readIndexReply':
      return { type, ...head, index: n('index'), ctx: s('ctx') };
    default:
      throw new Error(`${where}: unknown message type "${type}"`);
  }
}

function proposedData(value: Json): string {
  return typeof value === 'string' ? value : asString(asObject(value, 'propose')['data'] ?? '', 'propose');
}

/** A message in the vectors' form. */
export function writeMessage(m: Message, ctxOf: (round: number) => string): JsonObject {
  const { type, from, to, term } = m;
  switch (m.type) {
    case 'append': {
      const entries = m.entries.map(writeEntry);
      return { type, from, to, term, index: m.index, logTerm: m.logTerm, commit: m.commit, entries };
    }
    case 'appendReply': {
      const reply = { type, from, to, term, index: m.index, success: m.success };
      return m.success ? reply : { ...reply, hintIndex: m.hintIndex ?? 0, hintTerm: m.hintTerm ?? 0 };
    }
    case 'heartbeat':
      return { type, from, to, term, commit: m.commit, ctx: ctxOf(m.round) };
    case 'heartbeatReply':
      return { type, from, to, term, ctx: ctxOf(m.round) };
    case 'readIndex':
      return { type, from, to, term, ctx: m.ctx };
    case 'vote':
    case 'preVote':
      return { type, from, to, term, index: m.index, logTerm: m.logTerm, transfer: m.transfer };
    case 'voteReply':
    case 'preVoteReply':
      return { type, from, to, term, granted: m.granted };
    case 'snapshot': {
      const { index, term: snapshotTerm, conf, data } = m.snapshot;
      return { type, from, to, term, snapshot: { index, term: snapshotTerm, ...writeConf(conf), data } };
    }
    case 'propose':
      return { type, from, to, term, data: m.entries[0]!.data, entries: m.entries.map(({ data }) => ({ data })) };
    case 'readIndexReply':
      return { type, from, to, term, index: m.index, ctx: m.ctx };
    default:
      return { type, from, to, term };
  }
}
