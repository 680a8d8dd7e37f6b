<!-- Shows the commands of a link and asks before they run on a stored cluster. The focus starts on the harmless answer, which Escape gives too. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { keepTexts } from '../../i18n/en/keep.ts';
  import { visibleParts } from '../../components/visible-text.ts';

  const { page, parameters } = getViews();
  const texts = $derived(keepTexts().run);
  const lines = parameters.run.map(visibleParts);
  const hasInvisible = lines.flat().some(({ isCodePoint }) => isCodePoint);
  const id = $props.id();
  let dialog: HTMLDialogElement;

  function runOnTemporaryCluster(): void {
    const address = new URL(location.href);
    address.searchParams.set('ephemeral', '1');
    location.replace(address);
  }

  $effect(() => dialog.showModal());
</script>

<dialog
  bind:this={dialog}
  role="alertdialog"
  aria-labelledby="{id}-title"
  aria-describedby="{id}-why"
  onclose={() => page.answerRun?.(dialog.returnValue === 'run')}
>
  <h2 id="{id}-title">{texts.title(lines.length)}</h2>
  <p id="{id}-why">{texts.why(parameters.cluster)} {hasInvisible ? texts.invisible : ''}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to scroll a long list) -->
  <ol tabindex="0" aria-label={texts.commands} style:--digits={String(lines.length).length}>
    {#each lines as parts, line (line)}
      <li>
        {#each parts as { text, isCodePoint }, at (at)}{#if isCodePoint}<mark>{text}</mark>{:else}{text}{/if}{/each}
      </li>
    {/each}
  </ol>
  <div>
    <!-- svelte-ignore a11y_autofocus (a modal dialog moves the focus in any case) -->
    <button type="button" class="verb" autofocus onclick={() => dialog.close()}>{texts.decline}</button>
    <button type="button" class="verb" onclick={runOnTemporaryCluster}>{texts.temporary}</button>
    <button type="button" class="verb destructive" onclick={() => dialog.close('run')}>{texts.accept}</button>
  </div>
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    width: min(680px, 100% - 32px);
    padding: var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--panel);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.45);
  }
  h2 {
    margin: 0;
    font-size: var(--text-read);
  }
  ol {
    min-height: 2.5em;
    margin: 0;
    padding: var(--s2) var(--s2) var(--s2) calc(var(--digits) * 1ch + 3ch);
    overflow: auto;
    border-radius: var(--radius-small);
    background: var(--sunk);
    font: 12.5px/1.5 var(--mono);
  }
  /* Right-to-left letters must not reorder a command. */
  li {
    white-space: break-spaces;
    unicode-bidi: bidi-override;
  }
  li::marker {
    color: var(--ink-soft);
  }
  mark {
    margin-inline: 2px;
    border: 1px solid;
    border-radius: 3px;
    background: var(--warn-soft);
    color: var(--warn);
    white-space: nowrap;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: var(--s2);
  }
</style>
