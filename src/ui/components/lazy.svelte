<!-- Downloads a part of the page when it's first shown. If that fails or the part throws, a message takes its place. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from 'svelte';
  import ErrorBoundary from './error-boundary.svelte';
  import NotLoaded from './not-loaded.svelte';

  interface LazyProps {
    load: () => Promise<{ default: Component<Props> }>;
    props?: Props;
    failedClass?: string;
    /** A component that reports a failed download. Use it where there's no room for the default message. */
    Failure?: Component<{ error: unknown; retry: () => void }>;
  }

  const { load, props, failedClass, Failure = NotLoaded }: LazyProps = $props();
  const loader = $derived(load);
  let result = $state.raw<{ readonly of: typeof load; readonly Part?: Component<Props>; readonly error?: unknown }>();
  let retries = $state(0);

  function retry(): void {
    if (result?.Part) return;
    result = undefined;
    retries++;
  }

  // Load in an effect, because an await block can remount the component, and so reset it, when unrelated state changes.
  $effect.pre(() => {
    void retries;
    const of = loader;
    let isWanted = true;
    of().then(
      ({ default: Part }) => isWanted && (result = { of, Part }),
      (error: unknown) => isWanted && (result = { of, error }),
    );
    return () => (isWanted = false);
  });
</script>

{#if result?.of === loader}
  {#if result.Part}<ErrorBoundary class={failedClass}><result.Part {...props as Props} /></ErrorBoundary>{:else}<Failure
      error={result.error}
      {retry}
    />{/if}
{/if}
