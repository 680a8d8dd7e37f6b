<!-- The node's pods. Choosing one shows its sandbox. -->
<script lang="ts">
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import { getViews } from '../../../../state/context.ts';
  import { toneOf, type PodView } from './node-pods.ts';
  import Icon from '../../../../components/icon.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';

  const MARKS = { ready: '', waiting: 'CircleDashed', bad: 'X', done: 'Check' } as const;

  const { node, pods, shown }: { node: string; pods: readonly PodView[]; shown: PodView | undefined } = $props();
  const { router, spotlight } = getViews();
  const texts = $derived(nodeSceneTexts().pods);
  /** Strips the node's name, which the kubelet appends to a static pod's name. */
  const shortName = ({ name, isStatic }: PodView): string =>
    isStatic && name.endsWith(`-${node}`) ? name.slice(0, -node.length - 1) : name;
</script>

<div class="choices wrapping-row" role="group" aria-label={texts.on(node)}>
  <span class="soft" aria-hidden="true"><KindIcon kind="pod" isQuiet /> {texts.title}</span>
  {#each pods as pod (pod.key)}
    {const tone = $derived(toneOf(pod))}
    {const item = $derived(pod.key === shown?.key ? undefined : { machine: node, pod: pod.name })}
    <button
      type="button"
      tabindex="-1"
      class="box mono {tone}"
      data-spot={sceneLook(spotlight, item)}
      aria-current={pod.key === shown?.key}
      onclick={() => router.showScene({ show: 'node', node, pod: pod.key })}
    >
      <Icon name={MARKS[tone]} />
      {shortName(pod)}<span class="visually-hidden">, {texts.tones[tone]}</span>
    </button>
    <SceneNote {item} />
  {/each}
</div>

<style>
  .choices {
    gap: var(--s1) var(--s1h);
    margin-top: var(--gap);
  }
  .choices button {
    position: relative;
    max-width: 100%;
    min-height: 24px;
    padding: 0 var(--s1h);
    border-width: 1.5px;
    border-radius: var(--radius-cell);
    overflow-wrap: anywhere;
  }
  .ready {
    border-color: var(--ok);
  }
  .waiting {
    border-style: dashed;
  }
  .bad {
    border-color: var(--bad);
  }
  [aria-current='true'] {
    background: var(--accent-soft);
    font-weight: 700;
  }
</style>
