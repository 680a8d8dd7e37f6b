<!-- The glossary, in alphabetical order. The term that the URL names is highlighted. -->
<script lang="ts">
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import DocsLink from '../../inspect/glossary/docs-link.svelte';
  import { activeGlossary, headingOf } from '../../inspect/glossary/glossary.ts';
  import { handbookTexts } from './pages.ts';
  import { kindOfTerm, TERMS, type TermId } from '../../inspect/glossary/terms.ts';
  import { termTopic } from '../../../state/router/topics.ts';
  import KindChip from '../../../components/kind-chip.svelte';

  const { router } = getViews();
  const entries = $derived(
    Object.entries(activeGlossary())
      .map(([id, definition]) => ({ id, name: headingOf(definition), says: definition[1], ...TERMS[id as TermId] }))
      // eslint-disable-next-line no-restricted-syntax -- the order is for the user, and no cluster depends on it
      .sort((a, b) => a.name.localeCompare(b.name, activeLanguage())),
  );
</script>

<h2 data-topic="glossary" tabindex="-1">{handbookTexts().glossary}</h2>
<dl>
  {#each entries as { id, name, says, topic, docs } (id)}
    {const kind = $derived(kindOfTerm(id as TermId))}
    <div data-topic={termTopic(id)} tabindex="-1" class={{ named: router.topic === termTopic(id) }}>
      <dt>
        {#if kind}<KindChip {kind}>{name}</KindChip>{:else}{name}{/if}
      </dt>
      <dd>
        <Marked text={says} />
        <span class="handbook-links">
          {#if topic}<a class="link" href="#handbook/{topic}">{handbookTexts().more}<span class="visually-hidden">: {name}</span></a>{/if}
          <DocsLink {docs} />
        </span>
      </dd>
    </div>
  {/each}
</dl>

<style>
  div {
    position: relative;
    padding: var(--s2) 0;
    border-top: 1px solid var(--line-soft);
    break-inside: avoid;
  }
  .named {
    background: var(--accent-soft);
    box-shadow:
      -8px 0 var(--accent-soft),
      8px 0 var(--accent-soft);
  }
  dt {
    font-weight: 600;
  }
  dd {
    margin: 0;
  }
  @media print {
    dl {
      columns: 2;
      column-gap: var(--s5);
      font-size: var(--text-small);
    }
    dd .handbook-links {
      display: none;
    }
  }
</style>
