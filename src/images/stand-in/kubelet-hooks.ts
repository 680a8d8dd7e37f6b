/** The stand-in's side of the kubelet's `ImageHooks`. Every node boots with this file, so it imports none of the stand-in's programs. */
import type { Container, Pod } from '#api';
import type { cri } from '#contracts';
import { labLimitOf } from './lab-limits.ts';
import { podHints, type PodHints } from './pod-hints.ts';

/** Marks the images that take the place of software for which the lab has no program. Stored image records contain it. */
export const ANNOTATION_SIMULATED = 'tabernetes.dev/simulated';
/** Marks a stand-in for which the table of facts has a row. */
export const ANNOTATION_CHECKED = 'tabernetes.dev/checked';

/** The user `nonroot` of distroless images. */
const NON_ROOT_UID = 65_532;

const isStandIn = (image: cri.Image): boolean => image.annotations?.[ANNOTATION_SIMULATED] !== undefined;

/** Marks a stand-in's containers, and passes them the facts about their pod. Other images are left alone. */
export const standInHooks = Object.freeze({
  simulationOf: (image: cri.Image): 'checked' | 'unchecked' | undefined =>
    isStandIn(image) ? (image.annotations?.[ANNOTATION_CHECKED] ? 'checked' : 'unchecked') : undefined,
  labLimitOf,
  // The lab doesn't know the user of a publisher's image, so it believes a manifest that says "not root".
  nonRootUid: (image: cri.Image): number | undefined =>
    isStandIn(image) && !image.repoDigests[0]?.startsWith('docker.io/library/') ? NON_ROOT_UID : undefined,
  imageData: (image: cri.Image, pod: Pod, container: Container): PodHints | undefined =>
    isStandIn(image) ? podHints(pod, container) : undefined,
});

/** A course's commands were tried on the real images, so its stand-ins also trust the ports that they use. */
export const courseStandInHooks = Object.freeze({
  ...standInHooks,
  imageData: (image: cri.Image, pod: Pod, container: Container): PodHints | undefined =>
    isStandIn(image) ? { ...podHints(pod, container), isInCourse: true } : undefined,
});
