/** Replaces the learner's cluster in one step of Undo, for the New cluster dialog and for a guide's examples. */
import { tick } from 'svelte';
import type { Lab } from '#lab';
import { completeSpec, NO_CLUSTER, type ClusterSpec } from '#spec';
import { frameTexts } from '#texts/en/frame.ts';
import { undoTexts } from '#texts/en/undo.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../../state/context.ts';
import { pageCourse } from '../../../state/page-course.ts';
import { specAddress } from '../../../state/parameters.ts';
import { removeTaint } from '../../../state/remove-taint.ts';
import { runDestructive } from '../../../state/undo/destructive.ts';
import { changesFor, type Shape } from './presets.ts';

interface Wanted {
  readonly shape: Shape;
  /** Without them, the add-ons carry over. */
  readonly addons?: readonly string[] | undefined;
  readonly needsTaintRemoved?: boolean;
  /** A fault to inject once the cluster is ready. */
  readonly fault?: string | undefined;
}

/** The course's current cluster spec, which may have changed since the running cluster was stored. */
export function courseSpec(): ClusterSpec | undefined {
  const course = pageCourse();
  return course && completeSpec(course.cluster);
}

function specToCreate(changes: Partial<ClusterSpec>, shape: Shape): Partial<ClusterSpec> {
  const ofCourse = courseSpec();
  if (!ofCourse) return changes;
  const { seed: _, ...base } = ofCourse;
  return { ...base, ...(shape.controlPlanes === 0 && NO_CLUSTER), ...changes };
}

/** Resolves to whether the new cluster has become ready. It rejects only if the old one is still there. */
async function reset({ lab }: Views, running: Lab, spec: Partial<ClusterSpec>): Promise<boolean> {
  const old = lab.spec;
  try {
    await running.reset(spec);
    return true;
  } catch (error) {
    // A failed boot has its own banner, and Undo or another new cluster interrupts a boot on purpose.
    if (lab.spec === old) throw error;
    return false;
  }
}

/** A failure shows as a notice. */
export async function replaceCluster(views: Views, wanted: Wanted): Promise<void> {
  const { lab, router, addressBar } = views;
  const { lab: running, spec: present } = lab;
  if (!running || !present) return;
  const { shape, addons, needsTaintRemoved, fault } = wanted;
  const changes = { ...changesFor(shape, present, courseSpec() ?? present), ...(addons && { addons }) };
  const query = specAddress(location.search, {
    ...(shape.controlPlanes === 0 && { addons: undefined }),
    ...changes,
    seed: shape.seed ?? undefined,
    untainted: needsTaintRemoved ? 1 : undefined,
  });
  router.deselect();
  // Let the URL get its new history entry before the query changes.
  await tick();
  try {
    await runDestructive(
      lab.undo,
      () => undoTexts().newCluster,
      async () => {
        // Put the new spec in the URL, except in a course, whose cluster opens from a URL without any spec parameters.
        if (!pageCourse()) addressBar.replaceQuery(query);
        if (!(await reset(views, running, specToCreate(changes, shape)))) return;
        if (needsTaintRemoved) await removeTaint(running);
        if (fault) await running.faults.begin(fault);
      },
    );
  } catch (error) {
    lab.notify(() => frameTexts().notices.notStarted(reasonOf(error)), 'bad');
  }
}
