/** Chooses the Kubernetes version of a course's new clusters. */
import type { ClusterSpec } from '#lab';
import { CURRENT } from '#releases';
import type { CourseSettings } from './course.ts';

/** A spec without a version gets the course's. If that names none either, the lab picks one, and removed APIs keep working. */
export function withCourseVersion(spec: Partial<ClusterSpec>, { cluster }: Pick<CourseSettings, 'cluster'>): Partial<ClusterSpec> {
  const kubernetesVersion = spec.kubernetesVersion ?? cluster.kubernetesVersion;
  return kubernetesVersion ? { ...spec, kubernetesVersion } : { ...spec, kubernetesVersion: CURRENT, keepsRemoved: true };
}
