<!-- The cluster's status in one line that never wraps. With `isShort`, the line has only the overall state, and a click opens the rest. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import { timeTexts } from '#texts/en/time.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { statusTexts } from '#texts/en/status.ts';
  import { clusterStatus } from '../../model/cluster-status.ts';
  import { clockText } from '../../model/lab-clock.ts';
  import { getViews } from '../../state/context.ts';
  import { awaitsGrade, awaitsPrediction, hidesCause, mustHideFault } from '../../state/neutral.ts';
  import { leasesOfOthers } from '../../state/lab/other-actors.ts';
  import { missingFileIn } from '../../components/missing-files.ts';
  import RestartButton from '../../features/cluster/faults/restart-button.svelte';
  import Icon from '../../components/icon.svelte';
  import Popover from '../../components/popover.svelte';
  import { isSaveLate, isTemporary } from '../../state/place.ts';

  const { isShort = false }: { isShort?: boolean } = $props();
  const views = getViews();
  const { lab, learning, comparing, parameters, startup } = views;
  const texts = $derived(frameTexts().head);
  const status = $derived(
    comparing.pair?.status() ??
      clusterStatus({
        isFileMissing: missingFileIn(lab.problem) !== undefined,
        isResuming: lab.isResuming,
        isNeutral: awaitsPrediction(learning),
        hidesCause: hidesCause(learning),
        get leases() {
          return leasesOfOthers(lab);
        },
        phase: lab.phase,
        machines: lab.machines,
        faults: lab.faults,
        nodes: [...lab.nodes.items.values()],
        pods: lab.pods.all,
        isApiReachable: lab.nodes.state === 'waiting' ? !lab.nodes.problem : lab.nodes.state === 'watching',
        isInMemory: isTemporary(views),
      }),
  );
  const label = $derived(`${lab.isPast ? timeTexts().at(clockText(lab.nowMs)) : ''}${status.label}`);
  const parts = $derived([
    ...(isSaveLate(views) ? [statusTexts().notSavedYet] : []),
    ...status.more,
    ...(parameters.readonly ? [texts.readonly] : []),
  ]);
  const rest = $derived(parts.map((part) => ` · ${part}`).join(''));
  const isHidden = $derived(mustHideFault(learning) || awaitsGrade(learning));
  let spoken = '';
  /** A status that was only withheld for a question isn't news when it returns. */
  const isNews = $derived.by(() => {
    if (isHidden || awaitsPrediction(learning) || spoken === status.label + rest) return false;
    spoken = status.label + rest;
    return true;
  });
</script>

{#snippet overall()}<span class="light {status.light}" aria-hidden="true"></span><b class={{ truncated: isShort }}>{label}</b>{/snippet}

{#snippet line(opener?: HTMLButtonAttributes)}
  <p class="status truncated soft" role="status" aria-live={isNews ? 'polite' : 'off'}>
    {#if startup.elsewhere}<b>{texts.elsewhere}</b>
    {:else if !isHidden && opener && parts.length > 0}
      <!-- A screen reader announces the whole status. -->
      <button type="button" {...opener}>{@render overall()}<Icon name="ChevronDown" /></button><span class="visually-hidden">{rest}</span>
    {:else if !isHidden}{@render overall()}{rest}{/if}
  </p>
{/snippet}

{#if isShort && !isHidden}
  <Popover label={texts.status} trigger={line}>
    <p class="overall"><b>{label}</b></p>
    <ul class="plain-list">
      {#each parts as part, at (at)}<li>{part}</li>{/each}
    </ul>
  </Popover>
{:else}{@render line()}{/if}
<RestartButton views={comparing.pair?.views()} />

<style>
  .status {
    position: relative;
    flex: 1;
    min-width: 0;
  }
  /* Don't stretch the status when a restart button follows, so that the button stays next to the text that explains it. */
  .status:has(:global(~ .restart)) {
    flex: 0 1 auto;
  }
  .status:not(:has(button)) ~ :global(.restart) {
    margin-right: auto;
  }
  button {
    display: inline-flex;
    align-items: center;
    max-width: 100%;
    min-height: 24px;
    outline-offset: -2px;
    vertical-align: top;
  }
  button > :global(svg) {
    margin-left: var(--s0h);
  }
  button:hover b {
    text-decoration: underline;
  }
  ul,
  .overall {
    margin: 0;
    text-align: left;
  }
  li {
    margin-top: var(--s1);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .light {
    flex: none;
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-inline: var(--s0h) var(--s2);
    border-radius: 50%;
    background: var(--ok);
  }
  /* Each status light has its own shape as well as its own color: a circle, a diamond, a square or a ring. */
  .limited {
    border-radius: 1px;
    background: var(--warn);
    transform: rotate(45deg);
  }
  .bad {
    border-radius: 1px;
    background: var(--bad);
  }
  .waits {
    border: 2px solid var(--line-control);
    background: none;
  }
</style>
