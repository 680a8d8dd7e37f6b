<!-- A scene's headline. It describes the current state (`now`), or shows a `neutral` title if that would give away a lesson's answer. -->
<script lang="ts">
  import { namedCause, type Diagnosis } from '#diagnoses';
  import { withoutMarkup } from '#texts/markup.ts';
  import { getViews } from '../../../state/context.ts';
  import { hasNeutralHeadline } from '../../../state/neutral.ts';
  import Marked from '../../../components/marked.svelte';
  import WhyLink from '../../inspect/dashboard/why-link.svelte';

  interface Props {
    now: string;
    neutral: string;
    /** If it's set, it's shown instead of `now`. */
    diagnosis?: Diagnosis | undefined;
    /** What the picture leaves out. */
    remark?: string | undefined;
  }

  const { now, neutral, diagnosis, remark }: Props = $props();
  const { learning } = getViews();
  const text = $derived(diagnosis ? namedCause(diagnosis) : hasNeutralHeadline(learning) ? neutral : now);
</script>

<h2 class={['scene-headline', { diagnosis }]} title={withoutMarkup(text)}>
  <span class="breakable">
    <Marked {text} />{#if remark}<small class="fine-print">{` ${remark}`}</small>{/if}
  </span>{#if diagnosis}<WhyLink {diagnosis} />{/if}
</h2>

<style>
  h2 {
    grid-area: headline;
    /* The headline never changes the scene's height. */
    height: var(--message, 38px);
    display: flex;
    align-items: center;
    margin: 0 12px 0 18px;
    font-size: var(--text-read);
    line-height: 1.27;
  }
  small {
    margin-left: var(--s1);
    font-weight: 400;
  }
  span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  @container page (max-width: 599.98px) {
    h2 {
      margin-inline: 8px 4px;
      font-size: var(--text-compact);
    }
    span {
      -webkit-line-clamp: 3;
      line-clamp: 3;
    }
  }
  /* Let a diagnosis wrap rather than be cut off, even if that pushes the scene down. */
  h2.scene-headline.diagnosis {
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    padding-block: var(--s0h);
    height: auto;
    min-height: var(--message, 38px);
    font-size: var(--text-compact);
  }
  .diagnosis > span {
    display: block;
    flex: 1 1 240px;
  }
</style>
