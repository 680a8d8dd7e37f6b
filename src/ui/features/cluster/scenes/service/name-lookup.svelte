<!-- CoreDNS, and the client's lookup that comes before its connection. -->
<script lang="ts">
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import Icon from '../../../../components/icon.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import { getViews } from '../../../../state/context.ts';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';

  const ITEM = { machine: '', component: 'coredns' };
  const { readyPods }: { readyPods: number } = $props();
  const { spotlight } = getViews();
  const texts = $derived(serviceSceneTexts().dns);
  const isDown = $derived(readyPods === 0);
</script>

<div class={['box dns', { ready: !isDown, fault: isDown }]} data-spot={sceneLook(spotlight, ITEM)}>
  <p class="line">
    <span><b><KindIcon kind="pod" /> CoreDNS</b> <span class="soft">{texts.addOn}</span></span>
    <span class={['status', { good: !isDown }]}>{texts.readyPods(readyPods)}</span>
  </p>
  <p><SceneNote item={ITEM}><span class="soft">{texts.job}</span></SceneNote></p>
</div>
<div class={['update lookup', { broken: isDown }]}>
  <i class={['arrow down up', { broken: isDown }]}></i>
  <span>
    {#if isDown}<Icon name="X" /> {texts.fails}{:else}{texts.looksUp}{/if}
  </span>
</div>
