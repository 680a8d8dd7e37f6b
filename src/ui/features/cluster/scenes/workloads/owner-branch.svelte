<!-- Draws an owner above what it owns. Each arrow names the controller that acts, and quotes the last event that it recorded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { countsOf, podGroups, revisionOf, type Counts, type Owner } from './owner-tree.ts';
  import { getViews } from '../../../../state/context.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import { keyOf, podTone, podStatusLabel, type EventObject, type PodObject, type PodTone } from '../../../../model/objects.ts';
  import Outcome from '../parts/outcome.svelte';

  /** The latest two children are always drawn, and older ones only while they have pods. */
  const CHILDREN = { min: 2, max: 4 };

  const {
    owner,
    events,
    isRunning,
    branch,
  }: { branch: Snippet<[Owner]>; owner: Owner; events: readonly EventObject[]; isRunning: boolean } = $props();
  const { router } = getViews();
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const { metadata, spec = {} } = $derived(owner.object);
  const counts = $derived(countsOf(owner));
  const children = $derived(
    owner.children.filter(({ pods }, at, all) => pods.length > 0 || at >= all.length - CHILDREN.min).slice(-CHILDREN.max),
  );
  const missing = $derived(counts.current === undefined ? 0 : counts.desired! - counts.current);
  const toneOf = (pod: PodObject): PodTone => (pod.metadata.deletionTimestamp ? 'waiting' : podTone(pod));
  const own = $derived(events.filter(({ involvedObject }) => involvedObject?.uid === metadata.uid));
  const facts = $derived.by(() => {
    const revision = owner.kind === 'ReplicaSet' && revisionOf(owner);
    const images = spec.template?.spec.containers.map(({ image }) => image) ?? [];
    return [revision && texts.revision(revision), ...images, spec.schedule, (spec.paused || spec.suspend) && texts.paused]
      .filter(Boolean)
      .join(' · ');
  });
</script>

{#snippet arrow(about: string)}
  {@const event = own.findLast(({ type, message }) => type === 'Warning' || message?.includes(about))}
  <p class="controller" class:stopped={!isRunning}>
    <b>{texts.controller(owner.kind)}</b>
    {#if !isRunning}<Outcome isGood={false} text={texts.notRunning} />
    {:else if event?.type === 'Warning'}<Outcome isGood={false} text={event.message ?? ''} />
    {:else}<span class="soft">{event?.message?.replace(`replica set ${about} `, '')}</span>{/if}
  </p>
{/snippet}

{#if owner.kind !== 'Pod'}
  <div class="surface part spread owner" data-owner={owner.kind}>
    <div>
      <h3>{owner.kind} <code>{metadata.name}</code></h3>
      <p class="soft">{facts}</p>
    </div>
    <p class="flex-wrap counts">
      {#each Object.entries(counts) as [name, count] (name)}<span class:off={counts.current !== undefined && count !== counts.desired}
          ><b>{count}</b> {texts.counts[name as keyof Counts]}</span
        >{/each}
    </p>
  </div>
{/if}
{#if children.length > 0}
  <div class="flex-wrap children">
    {#each children as child (child.key)}
      <div style:flex-grow={podGroups(child.pods).length * 3 + 1}>
        {@render arrow(child.object.metadata.name)}{@render branch(child)}
      </div>
    {/each}
  </div>
  {#if owner.children.length > children.length}<p class="soft">
      {texts.older(owner.children.length - children.length, children[0]!.kind)}
    </p>{/if}
{:else if owner.pods.length > 0 || counts.desired !== 0}
  {#if owner.kind !== 'Pod'}{@render arrow('')}{/if}
  <div class="flex-wrap pods">
    {#each podGroups(owner.pods) as group (keyOf(group[0]!))}
      {@const pod = group[0]!}
      {@const status = podStatusLabel(pod)}
      {@const tone = toneOf(pod)}
      <button
        type="button"
        class="tile"
        class:good={tone === 'ready'}
        class:faulty={tone === 'bad'}
        onclick={() => router.select({ kind: 'pod', key: keyOf(pod) })}
      >
        {#if group.length > 1}<b>{texts.pods(group.length)}</b>{:else}<code>{pod.metadata.name}</code><span class="soft"
            >{pod.spec.nodeName ? texts.on(pod.spec.nodeName) : texts.noNode}</span
          >{/if}
        {#if tone === 'waiting'}<span>{status}{status === 'Running' ? `, ${texts.notReady}` : ''}</span>{:else}<Outcome
            isGood={tone !== 'bad'}
            text={status}
          />{/if}
      </button>
    {/each}
    {#if missing > 0}<p class="tile absent">{texts.missing(missing)}</p>{/if}
  </div>
{/if}

<style>
  .owner {
    align-items: center;
    border-color: var(--line-control);
  }
  .counts {
    gap: 0 var(--s2h);
  }
  .counts b {
    font-size: var(--text-read);
  }
  .off {
    color: var(--warn);
    font-weight: 600;
  }
  .children {
    gap: 0 var(--s3);
  }
  .children > div {
    flex-basis: 270px;
    min-width: 0;
  }
  .pods {
    gap: var(--s1h);
  }
  .pods > * {
    flex: 1 1 130px;
    max-width: 260px;
  }
  .controller {
    position: relative;
    margin-left: var(--s4);
    padding: var(--s1h) 0 var(--s1h) var(--s2h);
    border-left: 2px solid var(--line-control);
  }
  .controller::after {
    content: '';
    position: absolute;
    bottom: -5px;
    left: -6px;
    border: 5px solid transparent;
    border-top-color: var(--line-control);
  }
  .stopped {
    border-left: 2px dashed var(--warn);
  }
  .controller b {
    display: block;
  }
  .owner[data-owner='ReplicaSet'] .counts {
    flex-basis: 100%;
  }
</style>
