<!-- The actions of one row of a table. They need the whole object, of which a row has only the cells. -->
<script lang="ts">
  import { getViews } from '../../../../state/context.ts';
  import { objectTexts } from '../../../../i18n/en/dashboard-objects.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import type { AnyObject } from '../context.ts';
  import { follow } from '../follow.svelte.ts';
  import { watchPath, type Resource } from '../resources.ts';
  import ActionBar from './action-bar.svelte';
  import Button from '../../../../components/button.svelte';

  const { resource, namespace, name, onClose }: { resource: Resource; namespace: string; name: string; onClose: () => void } = $props();
  const { lab } = getViews();
  const path = $derived(watchPath(resource, namespace, name));
  const found = $derived(new WatchedList<AnyObject>(path, lab));
  const object = $derived([...found.items.values()][0]);
  follow(() => found);
</script>

<b>{name}</b>
<Button onclick={onClose} {@attach (button) => button.focus()}>{objectTexts().yaml.close}</Button>
{#if object}<ActionBar shown={{ resource, namespace, name, object }} />{:else}{found.problem}{/if}
