<!-- A question and its choices. With `answer`, they're locked and show what was right. It takes the focus when it appears. -->
<script lang="ts">
  import { homeTexts } from '../../../i18n/en/home.ts';
  import Marked from '../../../i18n/marked.svelte';

  interface Props {
    ask: string;
    choices: readonly (readonly [id: string, text: string])[];
    choice: string | undefined;
    answer?: string | undefined;
  }

  // eslint-disable-next-line prefer-const -- Svelte allows only one $props(), and a bindable prop needs let
  let { ask, choices, choice = $bindable(), answer }: Props = $props();
  const texts = $derived(homeTexts().quiz);
  let heading: HTMLElement;
  $effect(() => heading.focus());
</script>

<fieldset disabled={answer !== undefined}>
  <legend><h3 tabindex="-1" bind:this={heading}><Marked text={ask} /></h3></legend>
  {#each choices as [id, text] (id)}
    {@const isRight = id === answer}
    {@const isWrong = answer !== undefined && id === choice && !isRight}
    <label class:right={isRight} class:wrong={isWrong}>
      <input type="radio" name="choice" value={id} bind:group={choice} />
      <span><Marked {text} /></span>
      {#if isRight}<b>✓ {texts.rightAnswer}</b>{:else if isWrong}<b>✕ {texts.yourAnswer}</b>{/if}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: var(--s1) 0;
  }
  label {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: 0 var(--s3);
    min-height: 44px;
    margin-top: var(--s2);
    padding: 6px var(--s3);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
  }
  fieldset:enabled label {
    cursor: pointer;
  }
  fieldset:enabled label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  .right,
  .wrong {
    --tone: var(--ok);
    border-color: var(--tone);
    box-shadow: inset 0 0 0 1px var(--tone);
  }
  .wrong {
    --tone: var(--bad);
  }
  b {
    color: var(--tone);
    font-size: var(--text);
  }
  @container page (max-width: 599.98px) {
    b {
      grid-column: 2;
    }
  }
</style>
