<!-- Replays a command on the live map, while the cluster keeps running. The beats come from model/trace/beats/story.ts. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { beatTexts } from '#texts/en/beats.ts';
  import { podsAt, spotsAt } from '../../../../model/trace/beats/picture.ts';
  import { commandOf } from '../../../../model/trace/hops.ts';
  import { isChangingCommand } from '../../../../model/trace/span-fields.ts';
  import { getViews } from '../../../../state/context.ts';
  import { mayReplayCommands } from '../../../../state/replays.ts';
  import BeatStepper from './beat-stepper.svelte';
  import { followStory } from './follow-story.svelte.ts';
  import ReplayMenu from './replay-menu.svelte';

  const views = getViews();
  const { lab, router, layout, trace, spotlight } = views;
  const choice = $derived(router.replay?.of === 'beats' ? router.replay : undefined);
  const root = $derived(
    trace.recentCommands.findLast((each) => (choice?.traceId ? each.traceId === choice.traceId : isChangingCommand(each))),
  );
  const beats = $derived.by(followStory(views, () => root));
  let index = $state(0);
  /** When the command on screen ran. */
  let shownMs: number | undefined;

  $effect.pre(() => {
    const isLost = !root && shownMs !== undefined && shownMs <= trace.lostUntilMs;
    if (isLost && choice) untrack(() => lab.notify(() => beatTexts().player.lost));
    shownMs = root?.wallMs;
  });
  // Undo, a new cluster and a reload discard the record. The terminal takes the map's place on a phone and in the dock.
  $effect(() => {
    if (choice && (!root || !mayReplayCommands(views) || layout.isTerminalShown)) router.adjust({ replay: undefined });
  });
  $effect(() => {
    const told = beats;
    const at = index;
    if (!told[at] || !root) return;
    spotlight.beat = spotsAt(told, at);
    const targets = told.flatMap(({ actor, others }) => [actor, ...others].map(({ target }) => target));
    spotlight.replayed = { command: commandOf(root), beat: told[at], index: at, targets, rewind: (pods) => podsAt(told, at, pods) };
  });
</script>

<BeatStepper beats={root && mayReplayCommands(views) ? beats : []} title={beatTexts().player.title} {choice} endsInSummary bind:index>
  {#snippet tools()}{#if root}<ReplayMenu traceId={root.traceId} />{/if}{/snippet}
</BeatStepper>
