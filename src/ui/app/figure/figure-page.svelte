<!-- The root component of `?figure=`. -->
<script lang="ts">
  import { figureTexts } from '#texts/en/figure.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { receiveAnnouncements } from '../../components/announce.ts';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import { followAppearance } from '../../state/preferences/appearance.ts';
  import type { Preferences } from '../../state/preferences/preferences.svelte.ts';
  import Figure from './figure.svelte';
  import { FigureState } from './figure-state.svelte.ts';

  /** `figure` is the error if it couldn't be loaded. */
  const { figure, preferences }: { figure: FigureState | { readonly error: unknown }; preferences: Preferences } = $props();

  $effect(() => followAppearance(preferences.theme, preferences.displayMode));
  $effect(() => void (document.title = figure instanceof FigureState ? figure.head.title : figureTexts().notShown));
</script>

{#if figure instanceof FigureState}
  <ErrorBoundary><Figure {figure} /></ErrorBoundary>
{:else}
  <main role="alert">
    <h1>{figureTexts().notShown}</h1>
    <p>{reasonOf(figure.error)}</p>
  </main>
{/if}
<div class="visually-hidden" aria-live="polite" data-announcements {@attach receiveAnnouncements}></div>

<style>
  main {
    padding: var(--s4);
  }
  h1 {
    margin-bottom: var(--s2);
    font-size: var(--text-title);
  }
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
