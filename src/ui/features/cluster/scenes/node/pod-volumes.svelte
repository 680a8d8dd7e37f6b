<!-- A pod's volumes: what each is made from, and where it's mounted. -->
<script lang="ts">
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import type { VolumeView } from './node-pods.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const KINDS: Readonly<Record<string, string>> = {
    configMap: 'ConfigMap',
    secret: 'Secret',
    persistentVolumeClaim: 'PersistentVolumeClaim',
  };
  /** Matches the ServiceAccount token volume, which the API server adds to nearly every pod. */
  const TOKEN = /^kube-api-access-/;
  /** With more volumes than this, the paths are only in the tooltips. */
  const PATHS_SHOWN_MAX = 3;

  const { volumes, hasSeveralContainers }: { volumes: readonly VolumeView[]; hasSeveralContainers: boolean } = $props();
  const texts = $derived(nodeSceneTexts().volumes);

  function mountsText({ mounts }: VolumeView): string {
    const paths = [...new Set(mounts.map(({ path }) => path))];
    const users = (path: string): string[] => mounts.filter((mount) => mount.path === path).map(({ container }) => container);
    return paths.map((path) => (hasSeveralContainers ? texts.mountedIn(path, users(path)) : path)).join('; ') || texts.notMounted;
  }
</script>

<div class="volumes">
  <b><KindIcon kind="volume" /> {texts.title}</b>
  <ul class="plain-list flex-wrap">
    {#each volumes as volume (volume.name)}
      <li class="box breakable" title={mountsText(volume)}>
        {#if TOKEN.test(volume.name)}
          <span class="soft">{texts.token}</span>
        {:else}
          <b>{volume.name}</b> <span class="soft">{KINDS[volume.source] ?? volume.source}</span>
          <span class={['mono soft', { 'visually-hidden': volumes.length > PATHS_SHOWN_MAX }]}>{mountsText(volume)}</span>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .volumes {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
  }
  .volumes > b {
    flex: none;
  }
  ul {
    gap: var(--s1);
    min-width: 0;
  }
  li {
    position: relative;
    padding: var(--s0h) var(--s1h);
  }
</style>
