<!-- A lane for each visited target, and one for changes. They're cells of the parent's grid. Without a record, they're empty. -->
<script lang="ts">
  import type { AvailabilityRecord, VisitedTarget } from '#lab';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { durationText, type TimeWindow } from '../../model/visitors/lanes.ts';
  import type { NamedMark } from '../../model/visitors/marks.ts';
  import { targetName } from '../../model/visitors/targets.ts';
  import Lane from './lane.svelte';

  interface Props {
    record: AvailabilityRecord | undefined;
    shown: TimeWindow;
    marks: readonly NamedMark[];
    widthPx: number;
    /** Whether to leave out the errors, because the learner is meant to find the cause. */
    hidesCause: boolean;
    hasLostQuorum?: boolean;
  }
  const { record, hasLostQuorum = false, ...common }: Props = $props();
  const texts = $derived(visitorTexts().strip);
  const spoken = $derived(common.marks.map(({ wallMs, text }) => texts.ago(durationText(common.shown.toMs - wallMs), text)));

  const detailOf = (target: VisitedTarget): string =>
    `${target.kind === 'Ingress' ? `${target.kind} ` : ''}${targetName(target)}${target.port ? `:${target.port}` : ''}${target.path ?? ''}`;
</script>

{#if record}
  {#each record.visits as { target, periods }, at (at)}
    <Lane kind="visits" title={texts.visitors} detail={detailOf(target)} {periods} {...common} />
  {/each}
  <Lane kind="changes" title={texts.changes} detail={texts.writes} periods={record.changes} mustFail={hasLostQuorum} {...common} />
  <p class="visually-hidden">{spoken.join(' ')}</p>
{:else}
  <Lane kind="visits" title={texts.visitors} detail="" periods={undefined} {...common} />
  <Lane kind="changes" title={texts.changes} detail="" periods={undefined} {...common} />
{/if}
