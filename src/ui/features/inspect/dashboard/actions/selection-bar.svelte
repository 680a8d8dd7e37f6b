<!-- The bar for deleting the selected rows. -->
<script lang="ts">
  import { actionTexts } from '#texts/en/dashboard-actions.ts';
  import type { KubeObject } from '#diagnoses';
  import Confirm from '../../../../components/confirm.svelte';
  import { runApiTask } from '../api-task.ts';
  import { getDashboard } from '../context.ts';
  import { accessTo, refusalsOf } from '../permission.svelte.ts';
  import Refusals from '../refusals.svelte';
  import { namespaceFlag, objectPath, type Resource } from '../resources.ts';
  import { deletion } from './general.ts';
  import Button from '../../../../components/button.svelte';

  const { resource, rows, onDone }: { resource: Resource; rows: readonly KubeObject[]; onDone: () => void } = $props();
  const { api, task } = getDashboard();
  const objects = $derived(rows.map(({ metadata: { namespace = '', name } }) => ({ namespace, name })));
  const namespaces = $derived([...new Set(objects.map(({ namespace }) => namespace))]);
  const refusals = refusalsOf(() => namespaces.map((namespace) => accessTo({ resource, namespace }, 'delete')));
  let isConfirming = $state(false);

  function lineFor(namespace: string): string {
    const names = objects.filter((each) => each.namespace === namespace).map(({ name }) => name);
    return `kubectl delete ${resource.plural} ${names.join(' ')}${namespaceFlag(resource, namespace)}`;
  }

  function answer(isConfirmed: boolean): void {
    isConfirming = false;
    if (!isConfirmed) return;
    const paths = objects.map(({ namespace, name }) => objectPath(resource, namespace, name));
    void runApiTask(task, api, namespaces.map(lineFor).join('; '), async (client) => {
      const problems: string[] = [];
      for (const path of paths) await client.send(deletion(path)).catch((error: Error) => problems.push(error.message));
      const summary = actionTexts().deleted(paths.length - problems.length, paths.length);
      if (problems.length > 0) throw new Error(`${summary} ${actionTexts().refused(problems.join('; '))}`);
      return summary;
    });
    onDone();
  }
</script>

<b role="status">{actionTexts().selected(rows.length)}</b>
<Button
  variant="destructive"
  aria-expanded={isConfirming}
  disabled={refusals().some(Boolean)}
  onclick={() => (isConfirming = !isConfirming)}
>
  {actionTexts().delete}
</Button>
<Button onclick={onDone}>{actionTexts().deselect}</Button>
{#if isConfirming}<Confirm action={actionTexts().deleteSeveral(rows.length)} onAnswer={answer} />{/if}
<Refusals refusals={refusals()} />
