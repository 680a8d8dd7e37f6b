/**
 * Loads and saves map pictures, the saved drawings of the map that are shown while a cluster resumes. It loads one whenever the page
 * switches clusters, and saves that of the learner's own cluster when it changes.
 */
import type { Lab, SnapshotInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { ignoreFailure } from '#stdlib';
import { displacedBy, healthyBackends, nodeStatusLabels } from '#diagnoses';
import { describeCluster } from '../model/described-cluster.ts';
import { decodePicture, encodePicture, type MapPicture } from '../model/map-picture.ts';
import type { Views } from './context.ts';
import type { LabView } from './lab/lab-view.svelte.ts';
import { pictureOf } from './lab/shown-picture.svelte.ts';
import type { Entries } from './undo/recording.svelte.ts';

/** Where the saved drawings of a lab's map are loaded from and saved to. */
export interface PictureSources {
  /** The saved map drawing of the learner's own cluster. */
  readonly own: Promise<string | undefined>;
  /** Saves the map drawing of the learner's own cluster, or deletes it if passed undefined. It's missing if that cluster isn't stored. */
  readonly save: ((picture: string | undefined) => Promise<void>) | undefined;
  prepared(spec: Partial<ClusterSpec>): Promise<string | undefined>;
}

const decoded = (loading: Promise<unknown> | undefined): Promise<MapPicture | undefined> =>
  ignoreFailure(loading, 'without a picture, the map shows the machines as they start').then(decodePicture);

const valuesOf = <T>(entries: Entries<T>): T[] => entries.map(([, value]) => value);

/**
 * Returns the map drawing to show while a snapshot is restored. If the page has no record of that moment, as after a reload, it returns the
 * current drawing.
 */
function pictureAt({ undo, drawn }: LabView, snapshot: SnapshotInfo): MapPicture | undefined {
  const { moment, isBooting } = undo.loaded?.pageAt(snapshot) ?? {};
  if (isBooting) return undefined;
  if (!moment?.spec || (moment.pods.state === 'waiting' && moment.spec.controlPlanes > 0)) return pictureOf(drawn);
  const { spec, wallMs, faults, machines, pods, nodes, leases } = moment;
  const lists = { pods: valuesOf(pods.items), nodes: valuesOf(nodes.items), leases: valuesOf(leases.items) };
  return { topology: spec.topology, wallMs, faults, machines: valuesOf(machines), ...lists };
}

/** Serializes the machines and nodes, without the counters and times that change even in an idle cluster. */
const outlineOf = ({ machines, nodes, apiPath }: LabView): string =>
  JSON.stringify([
    [...machines.values()].map(({ name, state, components }) => [
      name,
      state,
      components.map((each) => [each.state, each.leader, displacedBy(each), each.raft?.role]),
    ]),
    healthyBackends(machines.values()),
    apiPath,
    nodes.all.map(nodeStatusLabels),
  ]);

export class Pictures {
  readonly #views: Views;
  #sources: PictureSources | undefined;
  /** The map drawing of the learner's own cluster, as it was last shown. */
  #own: MapPicture | Promise<MapPicture | undefined> | undefined;
  /** The attempt whose cluster is on screen, or undefined for the learner's own cluster. */
  #front: unknown;

  constructor(views: Views) {
    this.#views = views;
  }

  /**
   * Call it when the learner's own cluster is being opened. With `isInFront`, the map shows its saved drawing even before there is a lab.
   */
  open(sources: PictureSources, isInFront: boolean): void {
    this.#sources = sources;
    this.#own = decoded(sources.own);
    if (isInFront) this.#show(this.#own);
  }

  /** Returns the map's current drawing, encoded for storage. */
  encode(): string | undefined {
    const picture = this.#current;
    return picture && encodePicture(picture);
  }

  /**
   * Follows a lab's cluster changes. Call it before `LabView.attach`, so that it can capture a cluster before the view clears it. Returns a
   * function that detaches it.
   */
  attach(lab: Lab): () => void {
    const { lab: view, learning } = this.#views;
    let restored: SnapshotInfo | undefined;
    if (learning.course) this.#showFront(lab);
    const ends = [
      lab.on('restore', (snapshot) => (restored = snapshot)),
      lab.on('cluster', () => {
        this.#onCluster(lab, restored);
        restored = undefined;
      }),
      lab.on('notice', ({ fact }) => (fact?.what === 'not-prepared' || fact?.what === 'not-resumed') && this.#show(undefined)),
      $effect.root(() => {
        $effect(() => view.picture.compare());
        const saving = view.everySecond(() => (view.pace.isCrowded ? saving.request() : this.#save(() => this.encode())));
        const outline = $derived(outlineOf(view));
        $effect(() => {
          void [outline, view.pods.all, view.faults];
          if (view.phase !== 'booting' && !view.isResuming) saving.request();
          return () => saving.cancel();
        });
      }),
    ];
    return () => ends.forEach((end) => end());
  }

  get #current(): MapPicture | undefined {
    const { phase, picture, drawn } = this.#views.lab;
    return phase !== 'booting' || picture.cluster ? pictureOf(drawn) : undefined;
  }

  #onCluster(lab: Lab, restored: SnapshotInfo | undefined): void {
    const { lab: view, learning } = this.#views;
    if (learning.course?.attempts.current === this.#front) {
      // Delete the saved drawing, because a reset, a load or a restore has replaced the cluster.
      this.#save(() => undefined);
      return this.#show(restored && pictureAt(view, restored));
    }
    if (!this.#front) this.#own = this.#current;
    this.#showFront(lab);
  }

  #showFront({ spec }: Lab): void {
    const { course } = this.#views.learning;
    const attempt = (this.#front = course?.attempts.current);
    if (!attempt) return this.#show(this.#own);
    if (attempt.subject.isResumed) return this.#show(decodePicture(attempt.subject.picture));
    const { seed: _, ...shape } = spec;
    const boots = (course.present?.lesson ?? course.practice.present?.task)?.cluster.seed !== undefined;
    // The lesson's text is on screen already, so the previous cluster mustn't stay beside it.
    this.#show(boots ? undefined : decoded(this.#sources?.prepared(shape)), describeCluster(spec));
  }

  #show(found: MapPicture | Promise<MapPicture | undefined> | undefined, meanwhile = this.#current): void {
    const { lab: view, parameters } = this.#views;
    if (!parameters.resume) return;
    if (found instanceof Promise) void view.picture.showWhenLoaded(found, meanwhile);
    else view.picture.show(found);
  }

  #save(encode: () => string | undefined): void {
    if (!this.#front) void ignoreFailure(this.#sources?.save?.(encode()), 'the lab reports storage that fails');
  }
}
