<!-- The Details panel when nothing is selected: things to try, and a text log of recent cluster activity. -->
<script lang="ts">
  import { missingPart } from '#diagnoses';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../../state/context.ts';
  import FailoverInvitation from '../failover/failover-invitation.svelte';
  import { tellsFailover } from '../failover/show-failover.ts';
  import { factText } from '../../../model/happenings.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import WatchBoot from './watch-boot.svelte';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import Button from '../../../components/button.svelte';

  const SHOWN = 40;

  const views = getViews();
  const { lab, router, learning, parameters } = views;
  const since = $derived(lab.activity.entries.filter(({ isBoot }) => !isBoot));
  const boot = $derived(lab.activity.entries.filter(({ isBoot }) => isBoot));

  /** Replays the request if the map is available, and otherwise opens the Requests panel. */
  const follow = (): void => (router.reaches('map') ? router.openReplay({ of: 'request', mayRunExample: true }) : router.open('requests'));
</script>

{#snippet entry(happening: (typeof lab.activity.entries)[number])}
  <li class="breakable">
    <time datetime={new Date(happening.wallMs).toISOString()}>{clockText(happening.wallMs)}</time>
    {factText(happening)}
  </li>
{/snippet}

<!-- A failover's story comes first, so that all of it is in view. -->
{#if tellsFailover(views)}<FailoverInvitation />{/if}
<h2>{panelTexts().overview.title}</h2>
<p class="soft">{panelTexts().overview.select}</p>
{#if !tellsFailover(views)}<FailoverInvitation />{/if}
{#if !lab.isPast && !missingPart(lab.machines.values()) && router.reaches('requests') && !awaitsPrediction(learning)}<p class="follow">
    <Button onclick={follow}>{panelTexts().overview.follow}</Button>
    <span class="soft">{panelTexts().overview.followWhere}</span>
  </p>{/if}
{#if !parameters.embed && lab.spec?.controlPlanes !== 0}<WatchBoot />{/if}
<h3>{panelTexts().overview.happened}</h3>
<div role="log" aria-label={panelTexts().overview.happened} aria-live="polite">
  {#if lab.activity.entries.length === 0}
    <p class="soft">{panelTexts().overview.nothing}</p>
  {:else}
    <ol class="plain-list compact-text">
      {#each since.slice(0, SHOWN) as happening (happening.id)}{@render entry(happening)}{/each}
    </ol>
    {#if boot.length > 0}
      <details open={lab.phase !== 'ready'}>
        <summary class="compact-text">{panelTexts().overview.boot(boot.length, lab.phase === 'ready')}</summary>
        <ol class="plain-list compact-text">
          {#each boot as happening (happening.id)}{@render entry(happening)}{/each}
        </ol>
      </details>
    {/if}
  {/if}
</div>

<style>
  .soft {
    margin: var(--s1) 0 var(--s3);
  }
  .follow {
    margin-top: var(--s3);
  }
  h3 {
    border-top: 1px solid var(--line);
    margin-top: var(--s3h);
    padding-top: var(--s3);
  }
  summary {
    min-height: 24px;
    margin-top: var(--s1h);
    color: var(--ink-soft);
  }
  ol {
    margin: var(--s1h) 0 0;
  }
  li {
    padding: 3px 0;
  }
  time {
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
    margin-right: var(--s1h);
  }
</style>
