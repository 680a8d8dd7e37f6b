/**
 * Every rule that chooses a cluster's Kubernetes version. A version that a URL, spec or file names always applies. If none is named:
 *
 * - A page without cluster parameters, a course and a built-in lesson run `CURRENT`. They also get `keepsRemoved`, so that commands
 *   written for the older `UNVERSIONED` release keep working.
 * - Other URLs, scripts and stored records run `UNVERSIONED`, because they may date from when the lab had only that release.
 */
import { CURRENT, UNVERSIONED } from '#releases';
import { FIRST_CLUSTER, type ClusterSpec } from './cluster-spec.ts';
import { profileDefaults } from './profiles.ts';

type Spec = Partial<ClusterSpec>;

/** Sets the current Kubernetes release on a spec that has no version. */
export const withCurrentVersion = (spec: Spec): Spec => (spec.kubernetesVersion ? spec : { ...spec, kubernetesVersion: CURRENT });

/** Sets the course's Kubernetes version, or else the current release, on a spec that has no version. */
export const withCourseVersion = (spec: Spec, { cluster }: { readonly cluster: Spec }): Spec =>
  withCurrentVersion({ ...spec, kubernetesVersion: spec.kubernetesVersion ?? cluster.kubernetesVersion });

/** Overrides a lesson's or task's version with the one that the URL names, if there is one. */
export const withExplicitVersion = (spec: Spec, kubernetesVersion: string | undefined): Spec =>
  kubernetesVersion === undefined ? spec : { ...spec, kubernetesVersion, keepsRemoved: false };

/** Whether a stored lesson or task attempt may resume under the Kubernetes version in the URL. It always may if the URL names none. */
export const matchesVersion = (stored: ClusterSpec, kubernetesVersion: string | undefined): boolean =>
  kubernetesVersion === undefined || kubernetesVersion === stored.kubernetesVersion;

/** Returns the Kubernetes version that a lesson's or task's file asks for, but only if its cluster is running a different one. */
export const neededVersion = (written: Spec, actual: Spec): string | undefined =>
  written.keepsRemoved || written.kubernetesVersion === actual.kubernetesVersion ? undefined : written.kubernetesVersion;

/** The cluster settings from a page's URL. */
export interface UrlSpec {
  /** The fields that the URL sets for the user's own cluster. */
  readonly spec: Spec;
  /** The Kubernetes version that the URL names for lessons and tasks. */
  readonly courseVersion: string | undefined;
}

/**
 * Decides which clusters a URL's `kubernetesVersion` applies to.
 *
 * If the URL has other spec `fields` too, as a share link does, and isn't embedded, the version applies only to the user's own cluster.
 * Otherwise it applies to lessons and tasks, and also to the user's own cluster unless the URL opens a lesson or task.
 */
export function urlSpec(fields: Spec, kubernetesVersion: string | undefined, url: { embed: boolean; opensLessonOrTask: boolean }): UrlSpec {
  const courseVersion = url.embed || Object.keys(fields).length === 0 ? kubernetesVersion : undefined;
  const isForCourseOnly = courseVersion && url.opensLessonOrTask;
  return { spec: kubernetesVersion && !isForCourseOnly ? { kubernetesVersion, ...fields } : fields, courseVersion };
}

/** Returns the spec of a page's new cluster. `isScripted` is true if a host page, the bridge or the URL's commands drive the lab. */
export function pageSpec({ spec, courseVersion }: UrlSpec, courseCluster: Spec | undefined, isScripted: boolean): Spec {
  const base = { ...(courseCluster ?? FIRST_CLUSTER), ...(spec.profile && { workers: 1, ...profileDefaults(spec) }) };
  const requested = { ...base, ...spec, ...(courseVersion && { kubernetesVersion: courseVersion }) };
  const isPlainPage = !isScripted && Object.keys(spec).length === 0;
  return courseCluster || isPlainPage ? withCurrentVersion(requested) : requested;
}

/**
 * Tracks whether the caller of an open lab chose its Kubernetes version explicitly. The choice isn't stored, so a link with a version turns
 * off a stored cluster's `keepsRemoved` only until the page closes.
 */
export class VersionChoice {
  #isNamed: boolean;
  /** Whether the named version switches off a stored cluster's `keepsRemoved`. */
  #overridesStored: boolean;

  constructor(requested: Spec = {}, courseCluster?: Spec) {
    this.#isNamed = requested.kubernetesVersion !== undefined && !requested.keepsRemoved;
    // A version that comes from the course doesn't override a stored cluster. It applies only to new clusters.
    this.#overridesStored = this.#isNamed && requested.kubernetesVersion !== courseCluster?.kubernetesVersion;
  }

  /** Records the spec that `lab.reset` was called with. */
  onReset(requested: Spec): void {
    if (requested.keepsRemoved) this.#overridesStored = false;
    if (requested.kubernetesVersion !== undefined) this.#isNamed = !requested.keepsRemoved;
  }

  /** Returns the spec that a stored cluster runs with. */
  effectiveSpec(stored: ClusterSpec): ClusterSpec {
    return this.#overridesStored && stored.keepsRemoved ? { ...stored, keepsRemoved: false } : stored;
  }

  /** Whether the cluster's Kubernetes version is only a default, rather than one that somebody chose. */
  isUnversioned(stored: ClusterSpec): boolean {
    const { keepsRemoved, kubernetesVersion } = this.effectiveSpec(stored);
    return keepsRemoved || (kubernetesVersion === UNVERSIONED && !this.#isNamed);
  }
}
