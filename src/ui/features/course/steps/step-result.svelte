<!-- A passed step's prediction result, explanation and replay. "Your turn" also shows its solution. -->
<script lang="ts">
  import type { Step } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { replayOf } from '../../../state/router/route.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { checklistOf } from './step-results.ts';
  import { evidenceOf } from './step-scene.ts';
  import Blocks from './blocks.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Outcomes from './outcomes.svelte';
  import { focusNext, reveal } from './step-focus.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const loadBeats = () => import('./step-beats.svelte');
  const loadSolution = () => import('./solution.svelte');

  const { step, saysComplete }: { step: Step; saysComplete: boolean } = $props();
  const { router, layout, parameters } = getViews();
  const view = getLesson();
  const { at } = $derived(view);
  const texts = $derived(learnTexts());
  const replay = $derived(parameters.panels.includes('map') ? step.scene?.replay : undefined);
  const evidence = $derived(evidenceOf(step.scene));
  const isEvidenceShown = $derived(
    router.stage === evidence?.stage &&
      (evidence.etcdKey === undefined || router.etcdKey === evidence.etcdKey) &&
      (!layout.isCompact || layout.hasPictureInStep),
  );

  function showEvidence({ currentTarget }: { currentTarget: HTMLElement }): void {
    focusNext(currentTarget);
    if (!layout.hasPictureInStep) router.go(evidence!.stage);
    router.adjust(evidence!);
  }

  function onToggle({ currentTarget }: { currentTarget: HTMLDetailsElement }): void {
    if (view.isOpen) view.session.openHint(`${at}/solution`);
    if (currentTarget.open) reveal(currentTarget);
  }
</script>

<div class={['result', { plain: view.isAtEnd }]} data-result>
  {#if step.guess}<Outcomes
      guess={step.guess}
      {at}
      listsOnlyMisses={replay === 'beats' || checklistOf(step.guess) !== undefined}
    />{:else if saysComplete && !view.isAtEnd}<p class="done" data-unspoken>
      <Icon name="Check" />
      {texts.step.complete}
    </p>{/if}
  {#if replay === 'beats'}<Lazy load={loadBeats} />{:else if replay && router.replay}<p class="soft" data-replaying data-unspoken>
      {texts.step.replaying[replay]}
    </p>{:else if replay}<Button class="lesson-button" data-does="replay" onclick={() => router.openReplay(replayOf(replay))}>
      {texts.step.replay[replay]}
    </Button>{/if}
  {#if evidence && parameters.panels.includes(evidence.stage) && !isEvidenceShown}
    <Button class="lesson-button" data-does="show-key" onclick={showEvidence}>
      {evidence.stage === 'etcd' ? texts.step.showKey : texts.step.showList}
    </Button>
  {/if}
  {#if step.why.length > 0 && !view.replayAhead}
    <div data-why>
      <h4>{texts.guess.why}</h4>
      <Blocks blocks={step.why} {at} />
    </div>
  {/if}
  {#if view.isAtEnd && step.solutions.length > 0}
    <details class="lesson-more" data-solution ontoggle={onToggle}>
      <summary>{view.isPassed ? texts.yourTurn.compare : texts.yourTurn.solution}</summary>
      <Lazy load={loadSolution} props={{ step, at, textOf: (template) => view.text(template, at).trimEnd() }} />
    </details>
  {/if}
</div>

<style>
  .result:not(.plain) {
    margin: var(--s3) 0;
    padding-top: var(--s2);
    border-top: 1px solid var(--line);
  }
  .done {
    font-size: var(--text-read);
    font-weight: 700;
    color: var(--ok);
  }
  h4 {
    margin: var(--s2h) 0 -6px;
    font-size: var(--text-read);
  }
</style>
