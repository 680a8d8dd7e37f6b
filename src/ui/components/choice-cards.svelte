<!-- The answers to a question, as cards. Unlike with radio buttons, the arrow keys choose nothing, because a first answer may be graded. -->
<script lang="ts" generics="Choice extends { readonly id: string }">
  import { ToggleGroup } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { componentTexts } from '#texts/en/components.ts';
  import Icon from './icon.svelte';

  interface Props {
    choices: readonly Choice[];
    /** The chosen card's ID. If it's a list of IDs, the user puts the cards in order instead of picking one. */
    chosen: string | readonly string[] | undefined;
    onChoose: (id: string) => void;
    /** The correct answer. Setting it marks that card, and the chosen one if it's wrong. */
    answer?: string | undefined;
    /** Whether the cards sit side by side, which suits short answers. */
    isInline?: boolean;
    children: Snippet<[Choice]>;
  }

  const { choices, chosen, onChoose, answer, isInline = false, children }: Props = $props();
  const order = $derived(typeof chosen === 'object' ? chosen : undefined);
  const orientation = $derived(isInline ? 'horizontal' : 'vertical');
  const verdictOf = (id: string) => (id === answer ? 'rightAnswer' : answer !== undefined && id === chosen ? 'yourAnswer' : undefined);
  const toggle = (next: string[]): void => onChoose(choices.find(({ id }) => next.includes(id) !== order?.includes(id))!.id);
</script>

{#snippet child({ props }: { props: Record<string, unknown> })}
  <div
    {...props}
    class={['choice-cards', { inline: isInline, judged: answer !== undefined }]}
    role={order ? 'group' : 'radiogroup'}
    aria-label={componentTexts().answers}
  >
    {#each choices as choice (choice.id)}
      {const { id } = $derived(choice)}
      {const verdict = $derived(verdictOf(id))}
      <ToggleGroup.Item
        value={id}
        data-choice={id}
        data-verdict={verdict}
        onkeydown={({ key, currentTarget }) => key === 'Enter' && id === chosen && currentTarget.form?.requestSubmit()}
      >
        {#if order}<span class="place">{order.indexOf(id) + 1 || ''}</span>{:else if !isInline}<Icon
            name={id === chosen ? 'CircleDot' : 'Circle'}
          />{/if}
        <span class="text">{@render children(choice)}</span>
        {#if verdict}<b><Icon name={id === answer ? 'Check' : 'X'} /> {componentTexts()[verdict]}</b>{/if}
      </ToggleGroup.Item>
    {/each}
  </div>
{/snippet}

{#if order}
  <ToggleGroup.Root type="multiple" {orientation} bind:value={() => [...order], toggle} {child} />
{:else}
  <ToggleGroup.Root type="single" {orientation} bind:value={() => String(chosen ?? ''), (id) => id && onChoose(id)} {child} />
{/if}

<style>
  div {
    display: grid;
    gap: var(--s1h);
  }
  div > :global(button) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-height: var(--card-height, 36px);
    padding: var(--s1) var(--s3);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: none;
    text-align: left;
  }
  .inline {
    --card-height: 26px;
    gap: var(--s1);
    display: flex;
    flex-wrap: wrap;
  }
  .inline > :global(button) {
    padding: 0 var(--s2);
  }
  div > :global(button:is([data-state='on'], [data-verdict])) {
    border-color: var(--verdict, var(--accent));
    box-shadow: inset 0 0 0 1px var(--verdict, var(--accent));
  }
  div > :global([data-state='on']:not([data-verdict])) {
    background: var(--accent-soft);
  }
  div > :global([data-verdict='rightAnswer']) {
    --verdict: var(--ok);
  }
  div > :global([data-verdict='yourAnswer']) {
    --verdict: var(--bad);
  }
  /* Cards that show a verdict are disabled too, but they're meant to be read. */
  div:not(.judged) > :global(button:disabled) {
    border-color: transparent;
    background: var(--off);
    color: var(--ink-soft);
  }
  .text {
    flex: 1 1 70%;
  }
  .place {
    width: 22px;
    height: 22px;
    border: 1px solid var(--line-control);
    border-radius: 50%;
    text-align: center;
  }
  b {
    color: var(--verdict);
    font-size: var(--text);
  }
  @container page (max-width: 599.98px) {
    div,
    .inline {
      --card-height: 44px;
    }
  }
</style>
