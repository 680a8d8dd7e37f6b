/** The scenes other than the Cluster scene, in the switcher's order. Each is loaded when it's first shown. */
import type { Component } from 'svelte';
import type { Scene } from '../../../state/router/route.ts';

/** A scene renders a `<SceneHeadline>` and one `<section>`. The stage's grid places both. */
type SceneLoader = () => Promise<{ default: Component<{ isSmall?: boolean }> }>;

/** The loaders, by scene name. */
export const LAZY_SCENES: Partial<Record<Scene['show'], SceneLoader>> = {
  service: () => import('./service/service-scene.svelte'),
  node: () => import('./node/node-scene.svelte'),
};
