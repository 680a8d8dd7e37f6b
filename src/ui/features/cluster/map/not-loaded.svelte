<!-- A part of the map could not be fetched. The map has no room to say so: the top of the page does. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';

  const { error }: { error: unknown } = $props();
  const { lab } = getViews();
  onMount(() => lab.notify(() => frameTexts().notLoaded(reasonOf(error)), 'bad'));
</script>
