<!-- Downloads a part of the page when it's first shown. If that fails or the part throws, a message takes its place. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from 'svelte';
  import ErrorBoundary from './error-boundary.svelte';
  import NotLoaded from './not-loaded.svelte';

  interface LazyProps {
    load: () => Promise<{ default: Component<Props> }>;
    props?: Props;
    failedClass?: string;
    /** This reports a failed download, where the usual message has no room. */
    Failure?: Component<{ error: unknown }>;
  }

  const { load, props, failedClass, Failure = NotLoaded }: LazyProps = $props();
  const loading = $derived(load());
</script>

{#await loading then { default: Part }}
  <!-- A boundary outside of this block would miss an error in the first rendering. -->
  {#key Part}<ErrorBoundary class={failedClass}><Part {...props as Props} /></ErrorBoundary>{/key}
{:catch error}
  <Failure {error} />
{/await}
