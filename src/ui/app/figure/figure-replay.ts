/** Turns what a figure's experiment has recorded into the frames of its replay. */
import type { Scene } from '#lessons';
import { electionBeats } from '../../features/cluster/replay/election-beats.ts';
import { clusterAt, spotsOf } from '../../features/cluster/replay/election-cluster.ts';
import { isElectionSettled, latestElection } from '../../features/cluster/replay/election-spans.ts';
import { podsAt, spotsAt } from '../../model/trace/beats/picture.ts';
import { storyOf } from '../../model/trace/beats/story.ts';
import { isChangingCommand, text } from '../../model/trace/span-fields.ts';
import type { LabView } from '../../state/lab/lab-view.svelte.ts';
import type { RequestTrace } from '../../state/lab/request-trace.svelte.ts';
import { clusterOf, pictureOf } from '../../state/lab/shown-picture.svelte.ts';
import type { ShownFigure } from './shown-figure.ts';

interface Recorded {
  readonly view: LabView;
  readonly trace: RequestTrace;
}

export interface Replay {
  readonly frames: readonly ShownFigure[];
  /** False while more of the record is likely to arrive. */
  readonly isComplete: boolean;
}

function electionReplay({ view, trace }: Recorded): Replay {
  const election = latestElection(trace.electionSpans, view.clock.exactMs);
  if (!election) return { frames: [], isComplete: false };
  const { story, atLoss } = view.failover;
  const frames = electionBeats(election, story).map((beat): ShownFigure => ({
    stage: 'replay',
    cluster: clusterAt(beat, view, atLoss),
    sentence: beat.text,
    spots: spotsOf(beat),
    arrows: beat.arrows,
  }));
  return { frames, isComplete: isElectionSettled(election, view.clock.exactMs) };
}

function commandReplay({ view, trace }: Recorded, wanted: string): Replay {
  const root = trace.recentCommands.findLast((each) => isChangingCommand(each) && text(each, 'process.command_args').includes(wanted));
  const picture = pictureOf(view);
  if (!root || !picture) return { frames: [], isComplete: false };
  const beats = storyOf(root, { spans: trace.spans, machines: picture.machines });
  const frames = beats.map((beat, at): ShownFigure => ({
    stage: 'replay',
    cluster: clusterOf({ ...picture, pods: podsAt(beats, at, picture.pods) }),
    sentence: beat.text,
    spots: spotsAt(beats, at),
    arrows: beat.arrows,
  }));
  return { frames, isComplete: beats.every(({ halt }) => halt !== 'waiting') };
}

/** `command` is a part of the command to replay. */
export function replayOf(kind: Scene['replay'], recorded: Recorded, command = ''): Replay {
  if (kind === 'election') return electionReplay(recorded);
  return kind === 'beats' ? commandReplay(recorded, command) : { frames: [], isComplete: true };
}
