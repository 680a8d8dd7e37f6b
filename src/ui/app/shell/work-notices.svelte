<!-- Says when the learner's work isn't being saved, is open in another tab, or is waiting in Recovered files. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { savingTexts } from '#texts/en/saving.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Notice from '../../components/notice.svelte';
  import QuestionDialog from '../../components/question-dialog.svelte';
  import RecoveredButton from '../../features/workbench/files/recovered-button.svelte';
  import { namesOf } from '../../features/workbench/workspace/restore-files.ts';
  import { getViews } from '../../state/context.ts';
  import { readParameters, urlWith } from '../../state/parameters.ts';
  import { placeOf } from '../../state/place.ts';

  const views = getViews();
  const { lab, learning, parameters, recovered, storage } = views;
  const texts = $derived(savingTexts());
  /** The recovered drafts to mention in a notice. Drafts from editor tabs are left out, because the editor reopens them itself. */
  const drafts = $derived(
    recovered.listed.filter(
      ({ draft, isAcknowledged }) => draft?.place === placeOf(views).key && !draft.tab && !isAcknowledged && !parameters.readonly,
    ),
  );
  const unstored = $derived(recovered.unstored.filter(({ isAcknowledged }) => !isAcknowledged));
  const status = $derived(learning.watch(learning.attempt)?.status);
  const problem = $derived.by(() => {
    const course = learning.watch(learning.course);
    // If storage is blocked, the page already has a notice for that, so the problem is repeated only during an exam.
    return (course?.exam.running && course.exam.problem) || (storage.refusal === undefined && course?.attempts.problem);
  });
  /**
   * The attempt for which the learner has answered the dialog about taking over from another tab. A frame doesn't ask, because a dialog
   * would steal its host's focus.
   */
  let answered = $state.raw<object>();
  /** The attempt for which the learner has dismissed the notice that its cluster was lost. */
  let dismissed = $state.raw<object>();
  const loss = $derived(dismissed !== learning.attempt && learning.attempt?.subject.loss);
  let isTakingOver = $state(false);

  function lossText(reason: keyof typeof texts.lost.task): string {
    if (learning.scenario) return texts.lost.scenario[reason === 'gone' ? 'gone' : 'changed'];
    return texts.lost[learning.lesson ? 'lesson' : 'task'][reason];
  }

  async function takeOver(): Promise<void> {
    isTakingOver = true;
    await learning.course?.takeOver().catch((error: unknown) => lab.notify(() => reasonOf(error), 'bad'));
    isTakingOver = false;
  }

  /**
   * Reloads the page with this Kubernetes version. It drops the URL's other spec fields, because with them the version wouldn't apply to a
   * lesson or task.
   */
  function reopenWith(kubernetesVersion: string): void {
    const dropped = Object.fromEntries(Object.keys(readParameters(location.search).spec).map((name) => [name, undefined]));
    location.replace(urlWith(location.href, { ...dropped, kubernetesVersion }));
  }

  function onClose(answer: string): void {
    answered = learning.attempt;
    if (answer) void takeOver();
  }
</script>

{#if problem}<Notice isBanner tone="error"><p>{texts.notSaved(problem)}</p></Notice>{/if}
{#if (status === 'elsewhere' || status === 'moved') && !learning.isExam}
  {const title = $derived(texts.copy[status](learning.attempt?.head.title ?? ''))}
  {const { open, moved, underWay } = $derived(frameTexts().elsewhere)}
  {const label = $derived((status === 'moved' ? moved : open).act)}
  {#if answered !== learning.attempt && !parameters.embed}
    <QuestionDialog question={{ title, lines: [texts.copy.means, texts.copy.takeOverMeans], answers: [{ id: 'take', label }] }} {onClose} />
  {:else}
    <Notice isBanner>
      <p role="alert">{title} {texts.copy.means}</p>
      <Button disabled={isTakingOver} onclick={takeOver}>{isTakingOver ? underWay : label}</Button>
    </Notice>
  {/if}
{/if}
{#if unstored.length > 0 && storage.refusal === undefined}
  <Notice isBanner>
    <p role="alert">{texts.recovered.noRoom(namesOf(unstored))}</p>
    <RecoveredButton />
  </Notice>
{:else if drafts.length > 0}
  {@render dismissible(texts.recovered.hasDrafts(namesOf(drafts)), () => recovered.acknowledge(drafts))}
{/if}
{#if learning.attempt?.subject.neededVersion}
  {const needed = $derived(learning.attempt.subject.neededVersion)}
  <Notice isBanner>
    <p role="alert">{texts.needsVersion(needed, learning.attempt.subject.lab.spec.kubernetesVersion)}</p>
    {#if !learning.isExam}<Button onclick={() => reopenWith(needed)}>{texts.useVersion(needed)}</Button>{/if}
  </Notice>
{/if}
{#if loss}{@render dismissible(lossText(loss), () => (dismissed = learning.attempt))}{/if}

{#snippet dismissible(text: string, onclick: () => unknown)}
  <Notice isBanner tone="info">
    <p role="status">{text}</p>
    {#if recovered.listed.length > 0}<RecoveredButton />{/if}
    <Button variant="quiet" aria-label={frameTexts().notices.putAway(text)} {onclick}><Icon name="X" /></Button>
  </Notice>
{/snippet}
