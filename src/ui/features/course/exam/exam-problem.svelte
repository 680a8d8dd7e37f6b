<!-- Warns while the exam's work isn't saved, and asks before a reload would lose any. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { examTexts } from '../../../i18n/en/exam.ts';
  import { ExamView } from './exam-view.svelte.ts';

  const view = new ExamView(getViews());
</script>

<svelte:window onbeforeunload={(event) => (view.exam.problem || view.exam.clusters.isUnsaved) && event.preventDefault()} />

{#if view.exam.problem}<p class="lesson-note" role="alert">{examTexts().sitting.notKept(view.exam.problem)}</p>{/if}
