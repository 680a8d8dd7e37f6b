<!-- Shows what a search has found in the handbook, the guides, the lessons and the tasks. -->
<script lang="ts">
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import Marked from '../../../components/marked.svelte';
  import { activeGlossary } from '../../inspect/glossary/glossary.ts';
  import { activePages, handbookTexts, labPages } from './pages.ts';
  import { createSearch } from './search.ts';
  import { getViews } from '../../../state/context.ts';
  import Button from '../../../components/button.svelte';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import NotLoaded from '../../../components/not-loaded.svelte';
  import { GUIDES } from '../../../model/guides/built-guides.ts';
  import { sectionsOf } from '../../../model/guides/find.ts';
  import { isOffered } from '../../../state/guides.ts';
  import GuideLink from '../../guides/guide-link.svelte';
  import { hasBuiltInContent } from '../../../state/offered.ts';

  const { query }: { query: string } = $props();
  const texts = $derived(handbookTexts());
  const views = getViews();

  async function load(): ReturnType<typeof createSearch> {
    const [pages, glossary, words, language] = [{ ...activePages(), ...labPages() }, activeGlossary(), texts, activeLanguage()];
    const course = hasBuiltInContent() && views.router.reaches('learn') ? await (await import('#lessons')).searchableCourse(language) : [];
    return createSearch(pages, glossary, words, course, sectionsOf(GUIDES.filter(({ id }) => isOffered(views, id))));
  }

  let loading = $derived(load());
</script>

<div role="status">
  <h2 tabindex="-1">
    {#await loading}{texts.searching}{:then search}{texts.results(search(query).length, query.trim())}{:catch}{texts.results(
        0,
        query.trim(),
      )}{/await}
  </h2>
</div>
{#await loading then search}
  {const results = $derived(search(query))}
  {#if results.length === 0}<p>{texts.noResults}</p>{/if}
  <ol class="results">
    {#each results as { topic, page, title, excerpt, course, guide } (topic)}
      <li lang={guide && 'en'}>
        <b>
          {#if course}<Button variant="link" onclick={() => (course.kind === 'lesson' ? openLesson : openTask)(views, course.id)}>
              <Marked text={title} />
            </Button>{:else if guide}<GuideLink to={guide}>{title}</GuideLink>{:else}<a class="link" href="#handbook/{topic}">
              {title}
            </a>{/if}
        </b>
        <span class="soft">· {page}</span>
        {#if excerpt}<p><Marked text={excerpt} /></p>{/if}
      </li>
    {/each}
  </ol>
{:catch error}<NotLoaded {error} retry={() => (loading = load())} />{/await}

<style>
  ol {
    padding: 0;
    list-style: none;
  }
  li {
    padding: var(--s2h) 0;
    border-top: 1px solid var(--line-soft);
  }
  span {
    font-size: var(--text);
  }
</style>
