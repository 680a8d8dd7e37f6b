/**
 * Every rule that chooses a cluster's Kubernetes version. What was stored keeps its own. A new cluster gets the one that its URL, spec,
 * file or course names, and otherwise `completeSpec` gives it `CURRENT`.
 */
import { UNVERSIONED } from '#releases';
import { FIRST_CLUSTER, type ClusterSpec } from './cluster-spec.ts';
import { profileDefaults } from './profiles.ts';

type Spec = Partial<ClusterSpec>;

/** Sets the course's Kubernetes version, if it names one, on a spec that has no version. */
export const withCourseVersion = (spec: Spec, { cluster }: { readonly cluster: Spec }): Spec =>
  withExplicitVersion(spec, spec.kubernetesVersion ?? cluster.kubernetesVersion);

/** Overrides a lesson's or task's version with the one that the URL names, if there is one. */
export const withExplicitVersion = (spec: Spec, kubernetesVersion: string | undefined): Spec =>
  kubernetesVersion === undefined ? spec : { ...spec, kubernetesVersion };

/** Whether a stored lesson or task attempt may resume under the Kubernetes version in the URL. It always may if the URL names none. */
export const matchesVersion = (stored: ClusterSpec, kubernetesVersion: string | undefined): boolean =>
  kubernetesVersion === undefined || kubernetesVersion === stored.kubernetesVersion;

/** Returns the Kubernetes version that a lesson's or task's file asks for, but only if its cluster is running a different one. */
export const neededVersion = (written: Spec, actual: Spec): string | undefined =>
  written.kubernetesVersion === actual.kubernetesVersion ? undefined : written.kubernetesVersion;

/** The query that **Create link** wrote in versions 0.1.0 and 0.2.0, which had only one Kubernetes release and didn't name it. */
const FIRST_SHARE_LINK =
  /^(topology=external&etcdMembers=\d+&)?controlPlanes=\d+&workers=\d+&zones=\d+(&(seed|proxyMode|cloudProvider|addons)=[^&]*)*&ephemeral=1(&|$)/;

/** Returns the Kubernetes version that a share link without `kubernetesVersion` was made on, or undefined for any other query. */
export const oldShareLinkVersion = (query: URLSearchParams): string | undefined =>
  FIRST_SHARE_LINK.test(query.toString()) ? UNVERSIONED : undefined;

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

/** Returns the spec of a page's new cluster. */
export function pageSpec({ spec, courseVersion }: UrlSpec, courseCluster?: Spec): Spec {
  const base = { ...(courseCluster ?? FIRST_CLUSTER), ...(spec.profile && { workers: 1, ...profileDefaults(spec) }) };
  return withExplicitVersion({ ...base, ...spec }, courseVersion);
}
