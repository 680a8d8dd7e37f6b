<!-- Loads the state charts, and with them XState and the machines' definitions, when a panel first shows them. -->
<script lang="ts">
  import type { Subject } from './subject.ts';
  import Lazy from '../../../components/lazy.svelte';

  const { subject, hasControls = true }: { subject: Subject; hasControls?: boolean } = $props();
</script>

<Lazy load={() => import('./lifecycles.svelte')} props={{ subject, hasControls }} />
