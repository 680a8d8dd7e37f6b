/** Tells static pods, their mirror pods and ordinary pods apart, by the annotations that the kubelet gives them. */
import type { Pod } from '#api';

export const ANNOTATION_CONFIG_HASH = 'kubernetes.io/config.hash';
export const ANNOTATION_CONFIG_SOURCE = 'kubernetes.io/config.source';
export const ANNOTATION_CONFIG_SEEN = 'kubernetes.io/config.seen';
export const ANNOTATION_MIRROR = 'kubernetes.io/config.mirror';

/** Returns where a pod comes from: `file` or `http` for a static pod and its mirror, and otherwise `api`. */
export const sourceOf = (pod: Pod): string => pod.metadata.annotations?.[ANNOTATION_CONFIG_SOURCE] ?? 'api';
/** Whether a pod comes from this node's files or its manifest URL. */
export const isStaticPod = (pod: Pod): boolean => ['file', 'http'].includes(sourceOf(pod)) && !isMirrorPod(pod);
/** Whether a pod is a mirror pod, which represents a static pod in the API. */
export const isMirrorPod = (pod: Pod): boolean => pod.metadata.annotations?.[ANNOTATION_MIRROR] !== undefined;
