<!-- The Jobs that a CronJob made. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { getViews } from '../../../../state/context.ts';
  import { ageText } from '../../../../model/lab-clock.ts';
  import { type AnyObject, type ShownObject } from '../context.ts';
  import ObjectLink from '../object-link.svelte';
  import { followPath } from '../follow.svelte.ts';

  const { shown }: { shown: ShownObject } = $props();
  const { lab } = getViews();
  const jobs = followPath<AnyObject>(() => `/apis/batch/v1/namespaces/${shown.namespace}/jobs`);
  const own = $derived(
    [...jobs().items.values()]
      .filter(({ metadata }) => metadata.ownerReferences?.some(({ kind, name }) => kind === 'CronJob' && name === shown.name))
      .sort((a, b) => ((a.metadata.creationTimestamp ?? '') < (b.metadata.creationTimestamp ?? '') ? 1 : -1)),
  );
</script>

{#each own as { metadata, status } (metadata.name)}
  <p>
    <ObjectLink plural="jobs" namespace={shown.namespace} name={metadata.name} />
    <span class="soft">
      {objectTexts().ago(ageText(lab.nowMs - Date.parse(metadata.creationTimestamp ?? '')))},
      {status?.succeeded ? objectTexts().jobs.done : status?.failed ? objectTexts().jobs.failed : objectTexts().jobs.working}
    </span>
  </p>
{:else}
  <p class="soft">{objectTexts().noneYet}</p>
{/each}
