<!-- Renders inline lesson text with the values of step `at`, never as HTML. `isPlain` omits links, for use inside a control. -->
<script lang="ts">
  import { stepAt, type Inline } from '#lessons';
  import Term from '../../inspect/glossary/term.svelte';
  import { isLocalUrl } from './course-links.ts';
  import InlineRun from './inline-run.svelte';
  import LabLink from './lab-link.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import { getStaticText } from './static-text.ts';
  import { chipsIn } from './link-chips.ts';
  import { plainInline } from './plain-inline.ts';
  import MapName from './map-name.svelte';
  import LessonImage from './lesson-image.svelte';

  interface Props {
    parts: readonly Inline[];
    at: number;
    isPlain?: boolean;
    /** The links that are drawn as chips. By default, the line is a passage of its own. */
    chips?: ReadonlySet<Inline>;
  }

  const { parts, at, isPlain = false, chips }: Props = $props();
  const paper = getStaticText();
  const open = paper ? undefined : getLesson();
  const view = paper ?? open!;
  const step = $derived(open && !isPlain ? stepAt(open.lesson, at) : undefined);
  const isPredicting = $derived(step?.guess !== undefined && at >= (open?.now.step ?? 0) && open?.now.answer === undefined);
  const marks = $derived(step && open?.termsAt(at));
  const isChip = (link: Inline): boolean => (chips ?? chipsIn([{ kind: 'paragraph', parts }])).has(link);
  const plain = (all: readonly Inline[]): string => plainInline(all, (text) => view.text(text, at));
</script>

{#snippet line(all: readonly Inline[])}
  {#each all as part, index (index)}
    {#if 'isBreak' in part}<br />
    {:else if marks?.has(part)}
      {#each marks.get(part) ?? [] as { text, term }, piece (piece)}
        {#if term}<Term id={term} text={view.text(text, at)} isBrief={isPredicting} />{:else}{view.text(text, at)}{/if}
      {/each}
    {:else if 'text' in part}
      {#if part.kind === 'code'}<code class={{ flag: String(part.text[0]).startsWith('-') }}>
          {view.text(part.text, at)}
        </code>{:else}{view.text(part.text, at)}{/if}{#if part.command && open?.hasTerminal}<InlineRun command={part.command} />{/if}
    {:else if part.kind === 'image'}<LessonImage address={part.address} alt={plain(part.parts)} />
    {:else if part.kind === 'strong'}<strong>{@render line(part.parts)}</strong>
    {:else if part.kind === 'emphasis'}<em>{@render line(part.parts)}</em>
    {:else if part.kind === 'del' || part.kind === 'sub' || part.kind === 'sup'}<svelte:element this={part.kind}>
        {@render line(part.parts)}
      </svelte:element>
    {:else if part.kind === 'file' || (part.kind === 'link' && isLocalUrl(part.address))}
      {#if isPlain || paper?.hasCluster === false}{@render line(part.parts)}{:else}<LabLink
          target={part.kind === 'file' ? part.path : part.address}
        >
          {@render line(part.parts)}
        </LabLink>{/if}
    {:else if part.kind === 'see' && !isPlain}<MapName target={part.target} text={plain(part.parts)} isChip={isChip(part)} {isPredicting}>
        {@render line(part.parts)}
      </MapName>
    {:else if part.kind === 'link' && !isPlain}<a class="link" href={part.address} target="_blank" rel="noreferrer">
        {@render line(part.parts)}
      </a>
    {:else}{@render line(part.parts)}{/if}
  {/each}
{/snippet}

{@render line(parts)}

<style>
  code {
    font: max(var(--text-small), 0.87em) var(--mono);
  }
  /* Keep a flag from wrapping after its dashes. */
  .flag {
    display: inline-block;
  }
</style>
