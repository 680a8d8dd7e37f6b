<!-- Draws an owner above what it owns. Each arrow names the controller that acts, and quotes the last event that it recorded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { keyOf, type EventObject, type KubeObject } from '#diagnoses';
  import { countsOf, ownerReferenceManagerOf, podGroups, revisionOf, type Counts, type Owner } from './owner-tree.ts';
  import { getViews } from '../../../../state/context.ts';
  import { clientOf } from '../../../../model/trace/clients.ts';
  import { userOf } from '../../../../model/trace/span-fields.ts';
  import { shortList } from '../parts/short-list.ts';
  import PodTile from './pod-tile.svelte';
  import { eventText, fieldsOf, selectorOf } from './workload-facts.ts';
  import Outcome from '../parts/outcome.svelte';
  import KindChip from '../../../../components/kind-chip.svelte';

  /** Limits on the children drawn per owner. The latest `min` are always drawn, and older ones only while they have pods. */
  const CHILDREN = { min: 2, max: 4, ofCustom: 8 };
  const FIELDS_MAX = 6;

  interface Props {
    branch: Snippet<[Owner]>;
    owner: Owner;
    events: readonly EventObject[];
    probeEvents: readonly EventObject[];
    isRunning: boolean;
  }
  const { owner, events, probeEvents, isRunning, branch }: Props = $props();
  const { lab } = getViews();
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const { metadata, spec = {}, status } = $derived(owner.object);
  const counts = $derived(countsOf(owner));
  const children = $derived(
    owner.custom
      ? owner.children.slice(-CHILDREN.ofCustom)
      : owner.children.filter(({ pods }, at, all) => pods.length > 0 || at >= all.length - CHILDREN.min).slice(-CHILDREN.max),
  );
  const missing = $derived(counts.current === undefined ? 0 : counts.desired! - counts.current);
  /** What kubectl still prints, if no controller is running to correct it. */
  const staleReady = $derived(isRunning || status?.readyReplicas === counts.ready ? undefined : status?.readyReplicas);
  const selector = $derived(selectorOf(owner));
  const own = $derived(events.filter(({ involvedObject }) => involvedObject?.uid === metadata.uid));
  const facts = $derived.by(() => {
    if (owner.custom) return shortList(fieldsOf(owner.custom), FIELDS_MAX);
    const revision = owner.kind === 'ReplicaSet' && revisionOf(owner);
    const images = spec.template?.spec.containers.map(({ image }) => image) ?? [];
    return [revision && texts.revision(revision), ...images, spec.schedule, (spec.paused || spec.suspend) && texts.paused]
      .filter(Boolean)
      .join(' · ');
  });
</script>

{#snippet arrow(about: string, child: KubeObject | undefined)}
  {const event = $derived(own.findLast(({ type, message }) => type === 'Warning' || message?.includes(about)))}
  {const isStopped = $derived(!isRunning && !owner.custom)}
  <p class={['arrow', { stopped: isStopped }]}>
    {#if owner.custom}<b>{texts.operator}</b>{:else}<KindChip kind="kube-controller-manager">{texts.controller(owner.kind)}</KindChip>{/if}
    {#if owner.custom && child}
      {const write = $derived(lab.work.writers.get(child.metadata.uid ?? ''))}
      {const manager = $derived(ownerReferenceManagerOf(child))}
      <span data-operator>
        {write ? controlPlaneSceneTexts().actor(clientOf(write), userOf(write)) : manager && texts.manager(manager)}
      </span>
    {/if}
    {#if isStopped}<Outcome isGood={false} text={texts.notRunning} />
    {:else if event?.type === 'Warning'}<Outcome isGood={false} text={eventText(event)} />
    {:else if event}<span class="soft">{eventText(event).replace(`replica set ${about} `, '')}</span>{/if}
  </p>
{/snippet}

{#if owner.kind !== 'Pod'}
  <div class="surface part spread owner" data-owner={owner.kind}>
    <div>
      <h3>{owner.kind} <code>{metadata.name}</code></h3>
      <p class="soft">
        {facts}{#if selector}{` · ${texts.selects} `}<code>{selector}</code>{/if}
      </p>
    </div>
    <p class="flex-wrap counts">
      {#each Object.entries(counts) as [name, count] (name)}<span class={{ off: counts.current !== undefined && count !== counts.desired }}>
          <b>{count}</b>
          {texts.counts[name as keyof Counts]}
        </span>{/each}
      {#if staleReady !== undefined}<span class="soft" data-stale>{texts.staleStatus(staleReady)}</span>{/if}
    </p>
  </div>
{/if}
{#if children.length > 0}
  <div class="flex-wrap children">
    {#each children as child (child.object.metadata.uid)}
      <div style:flex-grow={podGroups(child.pods).length * 3 + 1}>
        {@render arrow(child.object.metadata.name, child.object)}{@render branch(child)}
      </div>
    {/each}
  </div>
  {#if owner.children.length > children.length}<p class="soft">
      {owner.custom
        ? controlPlaneSceneTexts().more(owner.children.length - children.length)
        : texts.older(owner.children.length - children.length, children[0]!.kind)}
    </p>{/if}
{/if}
{#if owner.pods.length > 0 || (children.length === 0 && !owner.custom && counts.desired !== 0)}
  {#if owner.kind !== 'Pod'}{@render arrow('', owner.pods[0])}{/if}
  <div class="flex-wrap pods">
    {#each podGroups(owner.pods) as group (keyOf(group[0]!))}
      <PodTile pods={group} {probeEvents} />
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
    align-items: baseline;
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
  .pods > :global(*) {
    flex: 1 1 130px;
    max-width: 260px;
  }
  .pods > :global(:has([data-probe])) {
    flex-basis: 260px;
    max-width: 440px;
  }
</style>
