<!-- An object's page, with its status, its actions and the sections from details/index.ts. -->
<script lang="ts">
  import './object-page.css';
  import { tick } from 'svelte';
  import type { VisitedTarget } from '#lab';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import { kindSentence } from '../../../model/explanations.ts';
  import ActionBar from './actions/action-bar.svelte';
  import { getDashboard, type AnyObject, type ShownObject } from './context.ts';
  import { partsFor } from './details/index.ts';
  import { pluralKindName, watchPath, type Resource } from './resources.ts';
  import OpenButton from './open-button.svelte';
  import RolloutBar from './rollout-bar.svelte';
  import { inspectCommand, stateSentence } from './state-sentence.ts';
  import Broken from './states/broken.svelte';
  import TaskResult from './task-result.svelte';
  import { followPath } from './follow.svelte.ts';
  import VisitorsButton from '../../visitors/visitors-button.svelte';
  import Button from '../../../components/button.svelte';

  const { resource, namespace, name }: { resource: Resource; namespace: string; name: string } = $props();
  const { router, learning } = getViews();
  const { task } = getDashboard();
  const found = followPath<AnyObject>(() => watchPath(resource, namespace, name));
  const object = $derived([...found().items.values()][0]);
  const shown = $derived(object && { resource, namespace, name, object });
  const sentence = $derived(shown && stateSentence(shown));
  const target = $derived.by((): VisitedTarget | undefined => {
    const { kind, root } = resource;
    const isTarget = (kind === 'Service' && root === '/api/v1') || (kind === 'Ingress' && root === '/apis/networking.k8s.io/v1');
    return isTarget ? { kind, namespace, name } : undefined;
  });
  let editing = $state.raw<{ readonly opened: ShownObject; readonly button: HTMLElement }>();

  async function closeEditor(): Promise<void> {
    const button = editing?.button;
    editing = undefined;
    await tick();
    button?.focus();
  }
</script>

<article class={['object fill', { editing }]} aria-label="{resource.kind} {name}">
  <p class="soft">
    <Button variant="link" onclick={() => router.showKind(resource.plural)}>{pluralKindName(resource.kind)}</Button>
    {#if resource.isNamespaced}{objectTexts().in}
      <Button variant="link" onclick={() => router.showKind(resource.plural, namespace)}>{namespace}</Button>{/if}
  </p>
  <header class="flex-wrap">
    <h2 class="breakable">{name}</h2>
    {#if sentence}<span class={sentence.tone}><Marked text={sentence.text} /></span>{/if}
    {#if sentence?.rollout}<RolloutBar rollout={sentence.rollout} />{/if}
    <div style:display={editing ? 'none' : 'contents'}>
      {#if shown && target && !learning.task?.isExam}<VisitorsButton {target} />{/if}
      {#if shown}<OpenButton {shown} /><ActionBar {shown} onEdit={(button) => (editing = { opened: shown, button })} />{/if}
      <TaskResult {task} idleLine={shown && inspectCommand(shown)} />
    </div>
  </header>
  {#if found().problem !== ''}<Broken list={found()} />{/if}
  {#if editing}
    <Lazy load={() => import('./edit-object.svelte')} props={{ opened: editing.opened, shown, onClose: closeEditor }} />
  {:else if !shown}
    {#if found().problem === ''}
      <p role="status" class="soft">{found().state === 'watching' ? objectTexts().gone : dashboardTexts().asking}</p>
    {/if}
  {:else}
    {#if kindSentence(resource.kind)}<p class="soft">{kindSentence(resource.kind)}</p>{/if}
    <div class="columns">
      {#each ['main', 'side'] as const as place (place)}
        <div class={place}>
          {#each partsFor(shown, place) as part (part)}
            <section aria-label={part.title()}>
              <h3>{part.title()} <small class="fine-print">{part.note?.(shown)}</small></h3>
              <Lazy load={part.load} props={{ shown }} />
            </section>
          {/each}
        </div>
      {/each}
    </div>
  {/if}
</article>

<style>
  .object {
    overflow: auto;
    padding: var(--s3) var(--s5) var(--s5);
    container: object / inline-size;
  }
  .editing {
    display: flex;
    flex-direction: column;
    padding-bottom: var(--s3);
  }
  header {
    align-items: baseline;
    gap: var(--s1h) var(--s3);
    margin: var(--s0h) 0 var(--s1h);
  }
  h2 {
    font-size: var(--text-title);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0 32px;
  }
  @container object (min-width: 900px) {
    .columns {
      grid-template-columns: minmax(0, 1.9fr) minmax(260px, 1fr);
    }
  }
  section {
    margin-top: var(--s4);
  }
  h3 {
    margin-bottom: var(--s1h);
    font-size: var(--text-read);
  }
  small {
    margin-left: var(--s1);
    font-weight: 400;
  }
  .waiting {
    color: var(--warn);
  }
</style>
