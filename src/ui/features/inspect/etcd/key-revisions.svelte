<!-- Shows the field that a lesson's step is about: as it's stored now, and as it was before if the last write changed it. -->
<script lang="ts">
  import { etcdTexts } from '#texts/en/etcd.ts';
  import Icon from '../../../components/icon.svelte';
  import type { StoredKey } from './etcdctl.ts';
  import { excerptOf } from './value-changes.ts';

  interface Props {
    now: StoredKey;
    before: StoredKey | undefined;
    isCompacted: boolean;
    field: string | undefined;
  }

  const { now, before, isCompacted, field }: Props = $props();
  const texts = $derived(etcdTexts().key);
  const changed = $derived(before && excerptOf(before.value, field) !== excerptOf(now.value, field) ? before : undefined);
  /** If the step is about one field, the key's lost history is beside the point. */
  const showsLoss = $derived(isCompacted && !before && field === undefined);
  const between = $derived(changed ? now.modRevision - changed.modRevision - 1 : 0);
</script>

{#snippet card(stored: StoredKey)}
  <div class={['card', { now: stored === now }]}>
    <b>{(stored === now ? texts.now : texts.earlier)(stored.modRevision)}</b>
    <pre>{excerptOf(stored.value, field) ?? texts.noField(field ?? '')}</pre>
  </div>
{/snippet}

<div class="cards" data-revisions>
  {#if changed}{@render card(changed)}{:else if showsLoss}<div class="card lost soft">{texts.compacted}</div>{/if}
  {#if changed || showsLoss}<Icon name="ArrowRight" />{/if}
  {@render card(now)}
</div>
{#if between > 0}<p>{texts.between(between)}</p>{/if}

<style>
  .cards {
    display: flex;
    gap: var(--s2);
    margin: var(--s2) 0;
  }
  .cards > :global(svg) {
    flex: none;
    align-self: center;
  }
  .card {
    flex: 1;
    min-width: 0;
    padding: var(--s2) var(--s2h);
    border: 1.5px solid var(--line-control);
    border-radius: var(--radius-small);
  }
  .now {
    border-color: var(--hue-etcd);
    background: color-mix(in srgb, var(--hue-etcd) 10%, var(--panel));
  }
  .lost {
    align-content: center;
    border-style: dashed;
  }
  pre {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 7;
    line-clamp: 7;
    overflow: hidden;
    margin: var(--s1) 0 0;
    font: var(--text-compact) / 1.5 var(--mono);
    white-space: pre-wrap;
    word-break: break-all;
  }
  @container etcd (max-width: 480px) {
    .cards {
      flex-direction: column;
    }
    .cards > :global(svg) {
      rotate: 90deg;
    }
  }
</style>
