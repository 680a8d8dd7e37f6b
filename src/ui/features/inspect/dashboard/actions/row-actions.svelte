<!-- The actions of one row of a table. They need the whole object, of which a row has only the cells. -->
<script lang="ts">
  import { objectTexts } from '../../../../i18n/en/dashboard-objects.ts';
  import type { AnyObject } from '../context.ts';
  import { followPath } from '../follow.svelte.ts';
  import { watchPath, type Resource } from '../resources.ts';
  import ActionBar from './action-bar.svelte';
  import Button from '../../../../components/button.svelte';

  const { resource, namespace, name, onClose }: { resource: Resource; namespace: string; name: string; onClose: () => void } = $props();
  const found = followPath<AnyObject>(() => watchPath(resource, namespace, name));
  const object = $derived([...found().items.values()][0]);
</script>

<b>{name}</b>
<Button onclick={onClose} {@attach (button) => button.focus()}>{objectTexts().yaml.close}</Button>
{#if object}<ActionBar shown={{ resource, namespace, name, object }} />{:else}{found().problem}{/if}
