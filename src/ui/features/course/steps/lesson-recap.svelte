<!-- A lesson's recap: things to remember, the terms that the CKA exam uses, and links to the docs. It's also used in print. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Lesson } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import Line from './line.svelte';
  import { getStaticText } from './static-text.ts';
  import Icon from '../../../components/icon.svelte';

  /** `children` follow the things to remember. */
  const { lesson, children }: { lesson: Lesson; children?: Snippet } = $props();
  const isPrinted = getStaticText() !== undefined;
  const texts = $derived(learnTexts().end);
  const at = $derived(lesson.steps.length);
</script>

{#if lesson.remember.length > 0}
  <div>
    <h3>{texts.remember(lesson.remember.length)}</h3>
    <ol class="plain-list">
      {#each lesson.remember as { point, detail }, index (index)}
        <li><b><Line parts={point} {at} /></b> <span class="soft"><Line parts={detail} {at} /></span></li>
      {/each}
    </ol>
  </div>
{/if}
{@render children?.()}
{#if lesson.terms.length + lesson.docs.length > 0}
  <div class="cards flex-wrap">
    {#if lesson.terms.length > 0}
      <div class="terms surface">
        <h4>{texts.terms}</h4>
        <dl>
          {#each lesson.terms as { idea, term }, index (index)}
            <dt class="soft"><Line parts={idea} {at} isPlain /></dt>
            <dd><Line parts={term} {at} /></dd>
          {/each}
        </dl>
        {#if lesson.domain}<small class="fine-print">{texts.domain} {texts.domains[lesson.domain]}</small>{/if}
      </div>
    {/if}
    {#if lesson.docs.length > 0}
      <div class="surface">
        <h4>{texts.docs}</h4>
        {#each lesson.docs as { title, address }, index (index)}
          <a class="link" href={address} target="_blank" rel="noreferrer">
            {title}{#if isPrinted}: {address}{:else}&nbsp;<Icon name="ExternalLink" />{/if}
          </a>
        {/each}
        {#if !isPrinted}<small class="fine-print">{texts.newTab}</small>{/if}
      </div>
    {/if}
  </div>
{/if}

<style>
  h3 {
    font-size: var(--text-title);
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  ol {
    display: grid;
    gap: var(--s3h);
    margin: var(--s3) 0 0;
  }
  li {
    display: grid;
    grid-template-columns: 36px minmax(0, 1fr);
    font-size: var(--text-read);
    counter-increment: point;
  }
  li::before {
    content: counter(point);
    grid-row: span 2;
    width: 24px;
    height: 24px;
    border-radius: 50%;
    background: var(--line-soft);
    font-size: var(--text-compact);
    font-weight: 600;
    line-height: 24px;
    text-align: center;
  }
  .cards {
    gap: var(--s4);
  }
  .cards > div {
    flex: 1 1 230px;
    display: grid;
    gap: 5px;
    align-content: start;
    justify-items: start;
    padding: var(--s3h) 18px;
    break-inside: avoid;
  }
  .cards > .terms {
    flex: 3 1 340px;
  }
  h4 {
    margin: 0;
    font-size: var(--text-read);
  }
  dl {
    display: grid;
    grid-template-columns: minmax(0, max-content) minmax(min-content, auto);
    gap: 5px var(--s4);
    margin: var(--s0h) 0;
  }
  dd {
    margin: 0;
    font-weight: 600;
  }
  a {
    padding: var(--s0h) 0;
  }
</style>
