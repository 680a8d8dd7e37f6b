/**
 * Keeps the timeline across a reload: the visitors' record, and the page's notes, such as its marks. It's stored in the lab's state and in
 * each snapshot, so it always describes the cluster that it's stored with. Format 1 is a line with the format and a checksum, then JSON.
 */
import { fnv1a, ignoreFailure } from '#stdlib';
import type { KeptTimeline } from '../api/internals.ts';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';
import type { SavedRecording } from './recording.ts';
import type { Measurement } from './visitors.ts';

const FORMAT = 1;

interface SavedTimeline {
  /** Identifies the cluster. An earlier release leaves the timeline in the lab's state when it resets the cluster. */
  readonly createdWallMs: number;
  readonly recording: SavedRecording | undefined;
  readonly notes: unknown;
}

const headerOf = (json: string): string => `${FORMAT} ${fnv1a(json)}`;

/** Returns undefined if the timeline is missing, damaged, in another format or from another cluster. */
function decode(text: unknown, createdWallMs: number): SavedTimeline | undefined {
  const [header, json] = typeof text === 'string' ? text.split('\n') : [];
  if (!json || header !== headerOf(json)) return undefined;
  const saved = JSON.parse(json) as SavedTimeline;
  return saved.createdWallMs === createdWallMs ? saved : undefined;
}

export class Timeline implements KeptTimeline {
  notes: unknown;
  onNews: (() => void) | undefined;
  /** Set while the cluster is being replaced, so that the old cluster's timeline isn't stored with the new one. */
  isOutdated = false;

  constructor(
    private readonly parts: ClusterParts,
    private readonly visitors: Measurement,
  ) {
    const { options, state } = parts;
    if (options.storage !== 'memory') state.useTimeline(() => this.encode());
    visitors.onNews.add(() => this.saveSoon());
    const { from } = options;
    if (from && !from.isContinued) return;
    const saved = decode(from ? from.timeline : state.stored.timeline, state.stored.createdWallMs);
    this.notes = saved?.notes;
    visitors.continueFrom(saved?.recording, true);
  }

  encode(): string | undefined {
    const recording = this.visitors.saved();
    if (this.isOutdated || (!recording && !this.notes)) return undefined;
    const { createdWallMs } = this.parts.state.stored;
    const json = JSON.stringify({ createdWallMs, recording, notes: this.notes } satisfies SavedTimeline);
    return `${headerOf(json)}\n${json}`;
  }

  /** Anything else is stored with the lab's clock, which is written every few seconds anyway. */
  saveSoon(): void {
    const { options, state } = this.parts;
    if (state.isClosed) return;
    if (options.storage !== 'memory') void ignoreFailure(state.save({}), 'the lab reports a failed save');
    this.onNews?.();
  }

  /** Puts the visitors' record back to a snapshot's. */
  restore({ timeline, state }: ClusterSnapshot): void {
    const recording = decode(timeline, state.createdWallMs)?.recording;
    const isRecordLost = state.visitors !== undefined && recording === undefined;
    this.visitors.continueFrom(recording, isRecordLost);
  }

  /** Call it when another cluster has replaced the old one. */
  startOver(): void {
    this.notes = undefined;
    this.isOutdated = false;
  }
}
