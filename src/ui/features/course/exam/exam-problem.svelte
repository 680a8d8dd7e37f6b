<!-- Warns while the exam's work isn't saved, and asks before a reload would lose any. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { examTexts } from '../../../i18n/en/exam.ts';
  import { ExamView } from './exam-view.svelte.ts';
  import Notice from '../../../components/notice.svelte';

  const view = new ExamView(getViews());
</script>

<svelte:window onbeforeunload={(event) => (view.exam.problem || view.exam.clusters.isUnsaved) && event.preventDefault()} />

{#if view.exam.problem}<Notice tone="error">{examTexts().sitting.notKept(view.exam.problem)}</Notice>{/if}
