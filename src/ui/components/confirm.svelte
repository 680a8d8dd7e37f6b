<!-- Asks once more before something is lost. The focus goes to the harmless answer, and back afterwards. -->
<script lang="ts">
  import { keepTexts } from '../i18n/en/keep.ts';

  const { question, verb, onAnswer }: { question: string; verb: string; onAnswer: (isSure: boolean) => void } = $props();
  const opener = document.activeElement;

  function answer(isSure: boolean): void {
    if (opener instanceof HTMLElement) opener.focus();
    onAnswer(isSure);
  }
</script>

<p role="alert" class="told problem">{question}</p>
<div class="row">
  <button type="button" class="verb destructive" onclick={() => answer(true)}>{verb}</button>
  <button type="button" class="verb" onclick={() => answer(false)} {@attach (button) => button.focus()}>{keepTexts().cancel}</button>
</div>
