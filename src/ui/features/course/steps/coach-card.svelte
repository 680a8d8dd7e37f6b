<!-- The coach's advice and its suggested fix. Screen readers announce it, but it never takes the focus. -->
<script lang="ts">
  import { lineToPaste, stepAt, type Fix } from '#lessons';
  import { coachTexts } from '#texts/en/coach.ts';
  import { announceText } from '../../../components/announce.ts';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import { startTicker } from '../../../state/updates/ticker.ts';
  import { UpdateScheduler } from '../../../state/updates/update-scheduler.ts';
  import { followDiagnoses } from '../../../state/diagnoses.svelte.ts';
  import CoachLines from './coach-lines.svelte';
  import { fixLabel, messageOf } from './coach-message.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import FoundExpected from './found-expected.svelte';
  import WhyLine from '../../cluster/why/why-line.svelte';

  /** How often to wake the coach, so that it also runs while the cluster reports no changes. */
  const LOOK_MS = 2_000;

  const { lab, terminals } = getViews();
  const view = getLesson();
  const { session } = view;
  const texts = $derived(coachTexts());
  const at = $derived(view.at);
  const step = $derived(stepAt(view.lesson, at));
  const advice = $derived(view.advice);
  const message = $derived(advice && messageOf(advice, texts));
  const check = $derived(step?.checks.find(({ id }) => id === message?.check));
  const explanation = $derived(check && view.explain(check));
  const pod = $derived(advice?.kind === 'mismatch' ? lab.pods.items.get(advice.pod ?? '') : undefined);
  const diagnoses = followDiagnoses(getViews());
  const budget = $derived(advice?.kind === 'blocked' ? diagnoses.latest(['PodDisruptionBudget']) : undefined);
  const tracker = $derived(terminals.front?.tracker);
  const login = $derived(tracker?.status === 'login' ? tracker.current?.line : undefined);
  const mustLogOut = $derived(advice?.fix.do === 'paste' && lineToPaste(advice.fix, login) === 'exit');
  let card = $state<HTMLElement>();
  let isBusy = $state(false);

  $effect(() => startTicker(new UpdateScheduler(), session.coach.wake, LOOK_MS));

  function paste(line: string): void {
    terminals.front?.paste(line);
    view.actions.showTerminal();
  }

  async function apply(fix: Fix): Promise<void> {
    if ('play' in fix) return session.play([fix.play], 'lesson');
    if (fix.do === 'reset') return view.resetStep(fix.step);
    if (fix.do === 'run') return view.actions.runLine(fix.line);
    if (fix.do === 'act') return view.actions.act();
    if (fix.do === 'resume') return lab.lab?.time.setRate(1);
    if (fix.do === 'predict') return card?.closest('[data-pane]')?.querySelector<HTMLElement>('[data-next] :is(input, button)')?.focus();
    if (fix.do === 'paste') paste(lineToPaste(fix, login));
  }

  async function choose(fix: Fix): Promise<void> {
    isBusy = true;
    await view.attempt(() => apply(fix));
    isBusy = false;
  }
</script>

<div {@attach announceText}>
  {#if advice && message}
    <section class="coach breakable" aria-label={texts.label} data-coach={advice.kind} bind:this={card}>
      <header>
        <p class="title"><Marked text={message.title} /></p>
        <button type="button" class="dismiss soft" aria-label={texts.dismiss} onclick={() => session.coach.dismiss()}>
          <Icon name="X" />
        </button>
      </header>
      {#if 'typed' in advice && advice.typed.some(({ isMarked }) => isMarked)}<CoachLines
          typed={advice.typed}
          expected={advice.kind === 'slip' ? advice.expected : undefined}
        />{/if}
      {#each message.sentences as text (text)}<p><Marked {text} /></p>{/each}
      {#if check && (!explanation || advice.kind === 'spoiled')}<p><b><Line parts={check.says} {at} /></b></p>{/if}
      {#if advice.fix.do === 'act' && step?.act}<p><b><Line parts={step.act.says} {at} isPlain /></b></p>{/if}
      {#if explanation}<FoundExpected {...explanation} />{/if}
      {#if pod}<WhyLine subject={{ ...pod.metadata, kind: 'Pod' }} hasAdvice />{/if}
      {#if advice.kind === 'mismatch'}<p>{advice.fix.do === 'delete' ? texts.mismatch.delete : texts.mismatch.reset}</p>{/if}
      {#if advice.fix.do === 'run'}<pre>{advice.fix.line}</pre>{/if}
      {#if budget?.subject.kind === 'PodDisruptionBudget'}<WhyLine diagnosis={budget} />{/if}
      {#if 'error' in advice && advice.error}<pre class="soft">{advice.error}</pre>{/if}
      {#if advice.fix.do !== 'nothing' && (advice.fix.do !== 'paste' || view.hasTerminal)}
        <!-- Disable a paste while a program is running, because the program would read the line as its input. -->
        {const isBlocked = $derived(isBusy || (advice.fix.do === 'paste' && tracker?.status === 'running'))}
        <div class="fixes flex-wrap">
          <Button variant="primary" disabled={isBlocked} onclick={() => choose(advice.fix)}>
            {mustLogOut ? texts.fixes.logOut : fixLabel(advice, at, texts)}
          </Button>
          {#if 'play' in advice.fix && advice.kind !== 'idle'}
            <Button onclick={() => choose({ do: 'reset', step: at })}>{texts.reset}</Button>
          {/if}
        </div>
      {/if}
      {#if view.isOpen && view.now.isDisturbed}<p class="fine-print">{texts.notGraded}</p>{/if}
    </section>
  {/if}
</div>

<style>
  .coach {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    margin: var(--s3) 0;
    padding: var(--s2h) var(--s3h) var(--s3h);
    border: 1px solid var(--warn);
    border-radius: var(--radius);
    background: var(--warn-soft);
    font-size: var(--text-read);
  }
  header,
  .fixes {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
  }
  .title {
    flex: 1;
    min-width: 0;
    font-weight: 700;
  }
  .dismiss {
    min-width: 28px;
    min-height: 28px;
  }
  pre {
    margin: 0;
    font: var(--text-small) / 1.5 var(--mono);
    white-space: pre-wrap;
  }
  .fixes > :global(.control) {
    min-height: 36px;
    white-space: normal;
  }
  .fixes > :global(.control:not(.primary)) {
    background: var(--panel);
  }
  .title > :global(code) {
    font-weight: inherit;
  }
</style>
