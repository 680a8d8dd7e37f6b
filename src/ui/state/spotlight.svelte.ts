/**
 * Holds what the picture points at: a replay's beat, a traced request's hops, a question's choices or a lesson's step, in that order.
 * It also holds which parts and details the map draws.
 * A tile takes part with `spot = spotlight.at(item)`, `data-spot={spot?.look}`, a `SpotBadge` and, if it has room, a `SpotNote`.
 */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { SceneDetail } from '#lessons';
import type { PodObject } from '#diagnoses';
import { TILE_DETAILS, type StepPicture } from '../model/step-picture.ts';
import { matchesTarget, spotOn, type ItemSpot, type MachineNames, type MachineResult, type MapItem, type Spot } from '../model/spots.ts';
import type { Beat } from '../model/trace/beats/beat.ts';
import type { RequestTrace } from './lab/request-trace.svelte.ts';
import type { DrawnCluster } from './lab/shown-picture.svelte.ts';

/** A question that can be answered in the picture. */
interface MapQuestion {
  readonly spots: readonly Spot[];
  readonly hint: string;
}

/** The beat that the replay of a command or an election is showing. */
interface ReplayedBeat {
  readonly command: string;
  readonly beat: Beat;
  readonly index: number;
  /** What any beat of this replay points at, so that the map draws the same tiles throughout. */
  readonly targets: readonly string[];
  /** The cluster as it was at this beat, if it differs in more than its pods. */
  readonly cluster?: DrawnCluster;
  /** Returns the pods as they were at this beat. */
  rewind(pods: readonly PodObject[]): readonly PodObject[];
}

interface Stepping {
  readonly index: number;
  readonly length: number;
  go(index: number): void;
}

export class Spotlight {
  /** What the step on screen draws. It's undefined outside a lesson. */
  picture = $state.raw<StepPicture | undefined>(undefined);
  /** Whether the learner has asked for every part and detail. Another step turns it off. */
  isAllShown = $state(false);
  step = $state.raw<readonly Spot[]>([]);
  results = $state.raw<readonly MachineResult[]>([]);
  /** The open replay's position, which a lesson's main button moves too. */
  playback = $state.raw<Stepping | undefined>(undefined);
  /** The current beat's spots, which replace the step's. It's undefined while no replay is open. */
  beat = $state.raw<readonly Spot[] | undefined>(undefined);
  replayed = $state.raw<ReplayedBeat | undefined>(undefined);
  question = $state.raw<MapQuestion | undefined>(undefined);
  /** The targets of the links under the pointer or with the focus. They stand out, but the rest stays as it is. */
  readonly #pointed = new SvelteMap<symbol, string>();
  readonly ofLesson = $derived(this.question?.spots ?? this.step);
  /** While there are spots, the rest of the picture is quiet. */
  readonly spots: readonly Spot[];
  readonly #lab: { readonly machines: MachineNames };
  readonly #isEmbedded: boolean;
  /** The notes that tiles have room for, by the tile's ID. */
  readonly drawnNotes = new SvelteMap<string, Spot>();

  constructor(lab: { readonly machines: MachineNames }, trace: Pick<RequestTrace, 'followed'>, isEmbedded = false) {
    this.#lab = lab;
    this.#isEmbedded = isEmbedded;
    this.spots = $derived(this.beat ?? trace.followed?.hops.map(({ at }, index) => ({ target: at, number: index + 1 })) ?? this.ofLesson);
  }

  /** The only targets that the map has to draw, or undefined if it draws everything. */
  get parts(): readonly string[] | undefined {
    return this.isAllShown ? undefined : this.picture?.parts;
  }

  /** Whether the map draws a detail. An embed without a lesson has them all, because the page around it may refer to any. */
  shows(detail: SceneDetail): boolean {
    if (detail === 'quorum' && (!this.picture || this.isAllShown)) return true;
    const hasAll = this.isAllShown || (this.#isEmbedded && !this.picture);
    return (hasAll && TILE_DETAILS.includes(detail)) || (this.picture?.details.includes(detail) ?? false);
  }

  /** How to answer the question, while its choices are drawn. */
  get hint(): string | undefined {
    return this.spots === this.question?.spots ? this.question.hint : undefined;
  }

  /** Whether the line below a view may have something to say. The map has its own, and a replay needs no other. */
  get needsLine(): boolean {
    return this.ofLesson.length > 0 && this.beat === undefined;
  }

  matches(target: string, item: MapItem | undefined): boolean {
    return item !== undefined && matchesTarget(target, item, this.#lab.machines);
  }

  /** Returns how to draw an item. `folded` lists what it contains but doesn't draw, for which it stands in when a link points there. */
  at(item: MapItem, folded?: () => readonly MapItem[]): ItemSpot | undefined {
    const spot = this.spots.length > 0 ? spotOn(item, this.spots, this.#lab.machines) : undefined;
    const isPointed = [...this.#pointed.values()].some((target) =>
      [item, ...(folded?.() ?? [])].some((each) => this.matches(target, each)),
    );
    return isPointed ? { numbers: [], ...spot, look: 'acting' } : spot;
  }

  /** Points at a link's target, and returns a function that ends it. */
  point(target: string): () => void {
    const key = Symbol(target);
    untrack(() => this.#pointed.set(key, target));
    return () => this.#pointed.delete(key);
  }

  /** Offers a replay's position until the returned function is called. */
  offerPlayback(playback: Stepping): () => void {
    this.playback = playback;
    return () => {
      if (this.playback === playback) this.playback = undefined;
    };
  }

  isNoteDrawn({ target, note }: Spot): boolean {
    return [...this.drawnNotes.values()].some((drawn) => drawn.target === target && drawn.note === note);
  }
}
