/** Explicit ICU messages for the text functions that derive-messages.ts can't convert, because they compute with or look up an argument. */
import { english as editor } from '#texts/en/editor.ts';
import { english as happenings } from '#texts/en/happenings.ts';
import { english as replay } from '#texts/en/replay.ts';
import { english as states } from '#texts/en/states.ts';
import { english as story } from '#texts/en/story.ts';
import type { FlatTexts } from '#texts/overlay.ts';
import { choice } from './derive-messages.ts';

/** Returns `{name}`, typed so that it can be passed as any argument. The text functions only print these arguments. */
const placeholder = (name: number | string): never => `{${name}}` as never;

/** Builds a `select` message with a case for each value. The last value becomes the case `other`. */
const select = <const Value>(argument: number | string, values: readonly Value[], text: (value: Value) => string): string =>
  choice(
    `${argument}, select`,
    Object.fromEntries(values.map((value) => [value === values.at(-1) ? 'other' : String(value), text(value)])),
  );

function replayMessages(): FlatTexts {
  const { election, request } = replay;
  const withTally = (at: number, text: (tally: Parameters<typeof election.stored>[2]) => string): string =>
    select(`${at}.hasQuorum`, [true, false], (hasQuorum) =>
      text({ agreed: placeholder(`${at}.agreed`), voters: placeholder(`${at}.voters`), hasQuorum, isDeciding: false }),
    );
  const silence = election.silence('{0}', 'off', 1_000);
  return {
    'replay.player.time': '{0, number} ms',
    'replay.player.route': select(2, [true, false], (isLost) => replay.player.route('{0}', '{1}', isLost)),
    'replay.election.lost': select(0, ['none', 'other'], (name) => election.lost(name === 'none' ? [] : ['{0}'])),
    'replay.election.silence.label': silence.label,
    'replay.election.silence.title': silence.title,
    'replay.election.silence.caption': select(1, ['off', 'stopped', 'cutOff', 'leader'], (cause) =>
      election.silence('{0}', cause, 1_000).caption.replace(/1 and 2(\ss)/, '{2, seconds}$1 and twice that'),
    ),
    'replay.election.preVoteGranted.caption': withTally(2, (tally) => election.preVoteGranted('{0}', '{1}', tally).caption),
    'replay.election.voteGranted.caption': withTally(2, (tally) => election.voteGranted('{0}', '{1}', tally).caption),
    'replay.election.won.caption': withTally(3, (tally) => election.won('{0}', '{1}', placeholder(2), tally).caption),
    'replay.election.stored.label': withTally(2, (tally) => election.stored('{0}', placeholder(1), tally).label),
    'replay.election.stored.caption': withTally(2, (tally) => election.stored('{0}', placeholder(1), tally).caption),
    'replay.election.appendEmpty.label': 'Append: empty entry{2, plural, =0 {} other { and {2} more}}',
    'replay.request.respond.title': select(1, [101, 200, 201, 202, 500], (code) => request.respond('{0}', code, false).title),
    'replay.request.respond.caption': 'The API server responds with `{1}`.',
    'replay.request.reconcile.label': request.reconcile('{0}', '{1}').label,
    'replay.request.reconcile.title': request.reconcile('{0}', '{1}').title,
  };
}

export function writtenMessages(): FlatTexts {
  const losses = ['power', 'links', 'process', 'others'] as const;
  const types = ['string', 'integer', 'number', 'boolean', 'array', 'object'] as const;
  const words = Object.keys(states.words);
  return {
    ...replayMessages(),
    'clusterScene.headline.notReady': '{0, plural, =1 {{0} is} other {# nodes are}} NotReady',
    'compare.because.works': '{0} of {1} members form a quorum, and {2} API {2, plural, one {server is} other {servers are}} ready.',
    'dashboardObjects.logs.count': '{1, plural, =0 {} =1 {} other {{0} of {1} pods, }}newest last',
    'editor.problems.missingFields': 'Missing required {1, plural, one {field} other {fields}} {1}{0, select, none {} other { in "{0}"}}.',
    'editor.problems.wrongType': '"{0}" must have {1, plural, one {the type} other {one of the types}} {1}.',
    'editor.problems.needsNoQuotes': select(1, types, (type) => editor.problems.needsNoQuotes('{0}', type)),
    'editor.problems.unsupportedValue': 'Unsupported value "{0}". Use one of {1}.',
    'happenings.machine': select(1, [...words, '{1}'], (state) => happenings.machine('{0}', state)),
    'happenings.component': select(2, [...words, '{2}'], (state) => happenings.component('{0}', '{1}', state)),
    'nodeScene.noSuchPod': "There's no pod named {0} on {1}.",
    'status.nodes':
      '{0} of {1} nodes Ready{2, select, none { (last known)} other {}}{3, plural, =0 {} =1 {, {3} cordoned} other {, # cordoned}}',
    'status.machinesOff': '{0} {0, plural, one {is} other {are}} off',
    'story.sentences.lost': select(0, losses, (loss) => story.sentences.lost(loss, '{1}', placeholder(2))),
    'story.sentences.returns': select(0, losses, (loss) => story.sentences.returns(loss, '{1}')),
    'topology.even':
      '{0} etcd members tolerate {1} {1, plural, one {failure} other {failures}}, the same as one member fewer, because their quorum is {2}. The extra member only adds a machine that can fail.',
  };
}
