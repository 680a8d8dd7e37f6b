<!-- Loads the state charts, and with them XState and the machines' definitions, when a panel first shows them. -->
<script lang="ts">
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import NotLoaded from '../map/not-loaded.svelte';
  import type { Subject } from './subject.ts';

  const { subject, hasControls = true }: { subject: Subject; hasControls?: boolean } = $props();
</script>

{#await import('./lifecycles.svelte') then { default: Lifecycles }}
  <ErrorBoundary><Lifecycles {subject} {hasControls} /></ErrorBoundary>
{:catch error}
  <NotLoaded {error} />
{/await}
