<!-- The guide that the URL names, in the lesson's column or in place of a view. Start at src/ui/state/guides.ts. -->
<script lang="ts">
  import '../../../features/course/styles/learn.css';
  import './guide.css';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { helpTexts } from '#texts/en/help.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { GUIDES } from '../../../model/guides/built-guides.ts';
  import { guideIdOf, placeOf, sectionOf } from '../../../model/guides/guide.ts';
  import { getViews } from '../../../state/context.ts';
  import { isOffered } from '../../../state/guides.ts';
  import { GUIDES_TOPIC } from '../../../state/router/topics.ts';
  import GuideList from '../../../features/guides/guide-list.svelte';
  import GuideNode from './guide-node.svelte';
  import { followReadingPlace } from './reading-place.svelte.ts';

  const { isInHandbook = false }: { isInHandbook?: boolean } = $props();
  const views = getViews();
  const { router, startup } = views;
  const texts = $derived(helpTexts().guides);
  const isColumn = $derived(!isInHandbook && !startup.elsewhere);
  const guide = $derived(GUIDES.find(({ id }) => id === guideIdOf(router.guide) && isOffered(views, id)));
  const section = $derived(guide?.sections.find(({ address }) => address === sectionOf(router.guide)));

  function close(): void {
    router.navigate({ guide: '', ...(isInHandbook && { topic: GUIDES_TOPIC }) });
    document.querySelector<HTMLElement>('nav.views [aria-current], nav.views > :only-child')?.focus();
  }

  function showAll(): void {
    router.go('handbook', GUIDES_TOPIC);
    if (!isColumn) router.adjust({ guide: '' });
  }
</script>

<section class={['guide flex-column', { 'lesson-pane': isColumn, fill: !isColumn }]} aria-label={frameTexts().views.guide} data-pane>
  <div class="guide-head flex-row">
    {#if !startup.elsewhere}<Button variant="quiet" onclick={showAll}><Icon name="ChevronLeft" /> {texts.title}</Button>{/if}
    {#if guide}
      <select
        class="control"
        aria-label={texts.sections}
        bind:value={() => section?.address ?? guide.id, (to) => router.navigate({ guide: to })}
      >
        {#each guide.sections as { address, title } (address)}<option value={address} lang="en">{title}</option>{/each}
      </select>
    {/if}
    <Button variant="quiet" aria-label={texts.close} onclick={close}><Icon name="X" /></Button>
  </div>
  {#key guide}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to reach what scrolls) -->
    <article tabindex="0" {@attach (scroller) => followReadingPlace(scroller, router)}>
      {#if guide}
        {#if activeLanguage() !== 'en'}<p class="fine-print">{texts.inEnglish}</p>{/if}
        {#if !section}<p class="fine-print" role="status">{texts.noSection}</p>{/if}
        <div lang="en">
          {#each guide.sections as each (each.address)}
            <svelte:element this={`h${Math.min(each.level + 1, 6)}`} data-place={each.address} tabindex="-1">{each.title}</svelte:element>
            {#each each.blocks as block, at (at)}<div data-place={placeOf(each, at + 1)} tabindex="-1"><GuideNode {block} /></div>{/each}
          {/each}
        </div>
        <p class="guide-foot fine-print">{texts.elsewhere}</p>
      {:else}
        <p role="status">{texts.unknown}</p>
        <GuideList />
      {/if}
    </article>
  {/key}
</section>
