<!-- Explains the current message, and shows its recorded fields. -->
<script lang="ts">
  import type { Inline } from '#lessons';
  import { replayTexts } from '#texts/en/replay.ts';
  import { unescapeMarkup } from '#texts/markup.ts';
  import { announceText } from '../../../components/announce.ts';
  import { activeGlossary } from '../../inspect/glossary/glossary.ts';
  import { markTerms } from '../../inspect/glossary/term-marks.ts';
  import Term from '../../inspect/glossary/term.svelte';
  import type { Recording } from './recording.ts';

  const { recording, index }: { recording: Recording; index: number } = $props();
  const texts = $derived(replayTexts().player);
  const step = $derived(recording.steps[index]!);
  const parts = $derived(
    step.caption
      .split('`')
      .map((text, at): Inline & { text: string[] } => ({ kind: at % 2 ? 'code' : 'text', text: [unescapeMarkup(text)] })),
  );
  const terms = $derived(markTerms([[{ kind: 'paragraph', parts }]], activeGlossary()));
  const fields = $derived(Object.entries(step.raw?.fields ?? {}).filter(([, value]) => value !== ''));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a long caption scrolls) -->
<div class="caption breakable" role="group" aria-label={texts.caption} tabindex="0">
  <div {@attach announceText}>
    <p class="position fine-print">{texts.position(index + 1, recording.steps.length)} · {step.phase}</p>
    <h3>{step.title}</h3>
    {#key step}
      <p class="text">
        {#each parts as part, at (at)}
          {#each terms.get(part) ?? [{ text: part.text, term: undefined }] as { text, term }, piece (piece)}
            {#if term}<Term id={term} text={text.join('')} isBrief={false} />{:else if part.kind === 'code'}<code>
                {text.join('')}
              </code>{:else}{text.join('')}{/if}
          {/each}
        {/each}
      </p>
    {/key}
  </div>
  {#if step.raw}
    <details>
      <summary class="soft">{texts.raw} <code>{step.raw.name}</code></summary>
      <dl>
        {#each fields as [name, value] (name)}<div>
            <dt class="soft">{name}:</dt>
            <dd>{value}</dd>
          </div>{/each}
      </dl>
    </details>
  {/if}
</div>

<style>
  .caption {
    flex: 1 1 auto;
    min-width: 0;
    min-height: 0;
    overflow-y: auto;
    padding: var(--s2) var(--s3h);
    border: 1px solid var(--accent);
    border-radius: var(--radius);
    background: var(--panel);
  }
  .position {
    font-weight: 600;
  }
  h3 {
    margin: 1px 0 3px;
    font-size: var(--text-read);
    line-height: 1.25;
  }
  summary {
    min-height: 24px;
    margin-top: var(--s1);
    cursor: pointer;
  }
  code,
  dl {
    font: var(--text-small) / 1.5 var(--mono);
  }
  dl,
  dd {
    margin: 0;
  }
  dt,
  dd {
    display: inline;
  }
  @container replay (min-width: 1080px) {
    .caption {
      flex-grow: 0;
      padding: var(--s3h) 18px;
    }
    h3 {
      margin: var(--s1) 0 var(--s1h);
      font-size: var(--text-title);
    }
    .text {
      font-size: var(--text-read);
    }
  }
</style>
