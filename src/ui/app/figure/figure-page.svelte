<!-- The root component of `?figure=`. -->
<script lang="ts">
  import { figureTexts } from '#texts/en/figure.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { receiveAnnouncements } from '../../components/announce.ts';
  import ErrorBoundary from '../../components/error-boundary.svelte';
  import type { PageParameters } from '../../state/parameters.ts';
  import { followAppearance } from '../../state/preferences/appearance.ts';
  import type { Preferences } from '../../state/preferences/preferences.svelte.ts';
  import Figure from './figure.svelte';
  import { FigureState } from './figure-state.svelte.ts';

  interface Props {
    /** It's the error if the figure couldn't be loaded. */
    figure: FigureState | { readonly error: unknown };
    preferences: Preferences;
    parameters: PageParameters;
  }
  const { figure, preferences, parameters }: Props = $props();

  $effect(() => followAppearance(preferences.theme, preferences.displayMode));
  $effect(() => void (document.title = figure instanceof FigureState ? figure.head.title : figureTexts().notShown));
</script>

{#if figure instanceof FigureState}
  <ErrorBoundary><Figure {figure} notices={parameters.notices} /></ErrorBoundary>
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
