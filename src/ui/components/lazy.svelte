<!-- A part of the page that is fetched when it is first shown. Where it cannot be had, it says so in its place. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from 'svelte';
  import { frameTexts } from '../i18n/en/frame.ts';
  import { reasonOf } from '../i18n/reason-of.ts';
  import FailureText from './failure-text.svelte';

  const { load, props }: { load: () => Promise<{ default: Component<Props> }>; props?: Props } = $props();
  const loading = $derived(load());
</script>

{#await loading then { default: Part }}
  <Part {...props as Props} />
{:catch error}
  <p role="alert"><FailureText text={frameTexts().notLoaded(reasonOf(error))} /></p>
{/await}

<style>
  p {
    padding: var(--s4);
    overflow-wrap: anywhere;
  }
</style>
