<!--
  Plays the latest election on the map, in a few steps. Until its recording is complete, the live map stays. The cluster is then paused, so that
  the learner sees the rest of the failover afterward.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { electionTexts } from '#texts/en/election.ts';
  import { replayTexts } from '#texts/en/replay.ts';
  import Button from '../../../components/button.svelte';
  import type { Beat } from '../../../model/trace/beats/beat.ts';
  import { getViews } from '../../../state/context.ts';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import type { ElectionChoice } from '../../../state/router/route.ts';
  import { showFailover, tellsFailover } from '../failover/show-failover.ts';
  import BeatStepper from './beats/beat-stepper.svelte';
  import { electionBeats } from './election-beats.ts';
  import { clusterAt, spotsOf } from './election-cluster.ts';
  import { termOf } from './election-spans.ts';
  import { pauseCluster } from './pause.ts';
  import { ReplaySearch } from './replay-search.svelte.ts';

  const props: { choice: ElectionChoice } = $props();
  // svelte-ignore state_referenced_locally (another choice gets another player)
  const { choice } = props;
  const views = getViews();
  const { lab, router, layout, learning, spotlight } = views;
  const search = new ReplaySearch({ ...choice, of: 'election' }, views);
  const texts = $derived(electionTexts());
  const election = $derived(search.status === 'found' ? search.found?.election : undefined);
  /** The failover that this election belongs to, as it was when the recording was complete. */
  const failover = $derived.by(() => {
    const heartbeat = election?.heartbeats[0];
    const { story, atLoss } = untrack(() => ({ story: lab.failover.story, atLoss: lab.failover.atLoss }));
    return heartbeat && story?.lost.term === termOf(heartbeat) ? { story, atLoss } : undefined;
  });
  const steps = $derived(election ? electionBeats(election, failover?.story) : []);
  const notice = $derived.by((): Pick<Beat, 'id' | 'text' | 'halt'> => {
    const { none, resumeTime } = replayTexts().player;
    if (search.status === 'none') return { id: 'none', text: none.election, halt: 'stuck' };
    return { id: 'waiting', text: lab.clock.status.rate === 0 ? `${texts.waiting} ${resumeTime}` : texts.waiting, halt: 'waiting' };
  });
  let index = $state(0);
  let hasPaused = false;

  const drop = (): void => router.dropReplay(choice);
  onMount(() => lab.lab?.on('cluster', drop));
  onMount(() => drop);
  $effect(() => (search.status === 'waiting' ? untrack(() => search.watch()) : undefined));
  $effect(() => election && untrack(() => lab.lab && pauseCluster(lab.lab, views)));
  // Once the learner resumes the cluster, the map has to show it again.
  $effect(() => {
    if (!election) return;
    if (lab.clock.status.rate === 0) hasPaused = true;
    else if (hasPaused) drop();
  });
  $effect(() => {
    if (layout.isTerminalShown || awaitsPrediction(learning)) drop();
  });
  $effect(() => {
    const beat = steps[index];
    if (!beat) return;
    const cluster = clusterAt(beat, lab.drawn, failover?.atLoss);
    spotlight.beat = spotsOf(beat);
    spotlight.replayed = { command: texts.subject, beat, index, targets: ['etcd'], cluster, rewind: (pods) => pods };
  });
</script>

<BeatStepper
  beats={steps.length > 0 ? steps : [notice]}
  title={texts.title}
  {choice}
  isReady={steps.length > 0}
  next={failover && tellsFailover(views) ? { label: texts.whatNext, act: () => showFailover(views) } : undefined}
  bind:index
>
  {#snippet tools()}
    {#if election}<Button variant="quiet" data-does="replay-detail" onclick={() => router.openReplay({ of: 'election' })}>
        {texts.detailed}
      </Button>{:else}<span></span>{/if}
  {/snippet}
</BeatStepper>
