<!-- The map's legend, with a toggle for message animations. -->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { podSimulation } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import Icon from '../../../components/icon.svelte';

  /** `hasLog` is true if the etcd members' logs are drawn. */
  const { hasLog }: { hasLog: boolean } = $props();
  const { lab, messages } = getViews();
  const texts = $derived(clusterSceneTexts().legend);
</script>

<ul class="plain-list" aria-label={texts.label}>
  <li><Icon name="Crown" />{texts.acts}</li>
  {#if hasLog}<li><span class="key cell"></span>{texts.missing}</li>{/if}
  <li><span class="key run"></span>{texts.ready}</li>
  <li><span class="key wire"></span>{texts.requests}</li>
  <li><span class="key raft"></span>{texts.raft}</li>
  <li>
    <button class="fine-print" type="button" aria-pressed={messages.isOn} title={texts.showMessages} onclick={() => messages.toggle()}>
      <span class="key dot"></span>{texts.message} <span class="key dot ring"></span>{texts.reply}
    </button>
  </li>
  {#if lab.drawn.pods.all.some(podSimulation)}<li><Icon name="EqualApproximately" /> {mapTexts().pods.simulated.checked}</li>{/if}
</ul>

<style>
  li,
  button {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  button {
    min-height: 24px;
  }
  ul {
    flex: 1 1 0;
    min-width: 0;
    display: flex;
    /* Entries that don't fit wrap to a hidden second line. */
    flex-wrap: wrap;
    gap: 14px;
    height: 24px;
    line-height: 24px;
    margin: 2px 0 4px;
    overflow: hidden;
  }
  :global([popover]) ul {
    display: block;
    height: auto;
    font-size: var(--text-small);
  }
  button[aria-pressed='false'] {
    text-decoration: line-through;
  }
  .key {
    display: inline-block;
    width: 18px;
    height: 0;
  }
  .run {
    width: 14px;
    height: 12px;
    border: 1.5px solid var(--ok);
    border-radius: 4px;
  }
  .cell {
    width: 14px;
    height: 12px;
    border: 1px dashed var(--line-control);
    border-radius: 4px;
  }
  .wire {
    border-top: var(--hair) solid var(--link);
  }
  .raft {
    height: 12px;
    border-radius: 4px;
    background: color-mix(in srgb, var(--hue-etcd) 20%, var(--panel));
  }
  .dot {
    width: 9px;
    height: 9px;
    border-radius: 50%;
    background: var(--accent);
  }
  .ring {
    border: 1.5px solid var(--accent);
    background: none;
  }
  @container scene (max-width: 599.98px) {
    ul {
      display: none;
    }
  }
</style>
