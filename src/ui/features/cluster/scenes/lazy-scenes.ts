/** Loaders for all scenes but the Cluster scene. Each is loaded when it's first shown. */
import type { Component } from 'svelte';
import type { Scene } from '../../../state/router/route.ts';

/** A scene renders a `<SceneHeadline>` and one `<section>`. The parent's CSS grid positions both. */
type SceneLoader = () => Promise<{ default: Component }>;

export const LAZY_SCENES: Partial<Record<Scene['show'], SceneLoader>> = {
  access: () => import('./access/access-scene.svelte'),
  scheduling: () => import('./scheduling/scheduling-scene.svelte'),
  workloads: () => import('./workloads/workloads-scene.svelte'),
  service: () => import('./service/service-scene.svelte'),
  node: () => import('./node/node-scene.svelte'),
  load: () => import('./load/load-scene.svelte'),
};

/** The scene that each control plane component's Details panel links to. */
export const COMPONENT_SCENES: Readonly<Record<string, Scene['show']>> = {
  'kube-apiserver': 'access',
  'kube-scheduler': 'scheduling',
  'kube-controller-manager': 'workloads',
};
