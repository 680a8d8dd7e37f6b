<!-- Shows a key's revisions and value, with a diff for each earlier write that hasn't been compacted. -->
<script lang="ts">
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getOf, keyAt, lineOf, type Source, type StoredKey } from './etcdctl.ts';
  import KeyRevisions from './key-revisions.svelte';
  import { changesBetween, pretty } from './value-changes.ts';
  import Button from '../../../components/button.svelte';

  /** `pointed` is set if a lesson's step is about this key. */
  const { key, source, pointed }: { key: string; source: Source; pointed?: { readonly field: string | undefined } | undefined } = $props();
  const texts = $derived(etcdTexts().key);
  /** Newest first. */
  let revisions = $state.raw<readonly StoredKey[]>([]);
  let problem = $state('');
  let isReading = $state(true);
  let readings = 0;
  const now = $derived(revisions[0]);
  const isCompacted = $derived(problem.includes('compacted'));
  const hasOlder = $derived((revisions.at(-1)?.version ?? 0) > 1 && !isCompacted);

  /** Loads the next older revision, or the latest two if `known` is empty. */
  async function readBefore(known: readonly StoredKey[]): Promise<void> {
    const reading = ++readings;
    const oldest = known.at(-1);
    isReading = true;
    const [answer] = await Promise.allSettled([keyAt(source, key, oldest ? oldest.modRevision - 1 : 0)]);
    if (reading !== readings) return;
    isReading = false;
    problem = answer.status === 'rejected' ? reasonOf(answer.reason) : '';
    if (answer.status === 'rejected') return;
    revisions = answer.value ? [...known, answer.value] : known;
    if (!oldest && hasOlder) await readBefore(revisions);
  }
  $effect(() => {
    void readBefore([]);
    return () => void readings++;
  });
</script>

{#snippet status()}
  <p role="status" class="soft">
    {#if isReading}{source.lab.time.rate === 0 ? etcdTexts().keys.paused : etcdTexts().keys.reading}
    {:else if problem}{#if isCompacted}{texts.compacted}{/if} <code class={{ bad: !isCompacted }}>{problem}</code>
    {:else if !now}{texts.deleted}
    {:else if !hasOlder}{texts.first(now.createRevision)}{/if}
  </p>
{/snippet}

{#snippet whole()}
  {#if now}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls is reached by keyboard) -->
    <pre tabindex="0" role="group" aria-label={texts.value}>{pretty(now.value)}</pre>
    <code class="soft">{lineOf(getOf(key, source.isSerializable))}</code>
  {/if}
  {#each revisions.slice(1) as before, at (before.modRevision)}
    {const after = $derived(revisions[at]!)}
    {const lines = $derived(changesBetween(before.value, after.value))}
    <p>{lines.length > 0 ? texts.changed(after.modRevision) : texts.same(after.modRevision)}</p>
    {#if lines.length > 0}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls is reached by keyboard) -->
      <pre tabindex="0">{#each lines as line, row (row)}<span class={{ added: line.startsWith('+'), removed: line.startsWith('-') }}
            >{line}</span
          >{/each}</pre>
    {/if}
  {/each}
  {#if hasOlder}<p><Button onclick={() => readBefore(revisions)}>{texts.before}</Button></p>{/if}
{/snippet}

<article aria-label={key} class={{ pointed }}>
  <h4 class="breakable">{key}</h4>
  {#if now}
    <p class="soft">
      {texts.made(now.createRevision, now.version, now.modRevision)}
      {#if now.lease}{texts.leased(now.lease)}{/if}
    </p>
  {/if}
  {#if now && pointed}
    <KeyRevisions {now} before={revisions[1]} {isCompacted} field={pointed.field} />
    <details><summary>{texts.whole}</summary>{@render whole()}{@render status()}</details>
  {:else}{@render whole()}{@render status()}{/if}
</article>

<style>
  h4 {
    margin: 0;
    font: 600 var(--text-compact) var(--mono);
  }
  pre {
    max-height: 230px;
    overflow: auto;
    margin: var(--s1h) 0;
    padding: var(--s2) var(--s2h);
    border-radius: var(--radius-small);
    border: 1px solid var(--line);
    font: var(--text-small) / 1.5 var(--mono);
  }
  span {
    display: block;
  }
  .added {
    color: var(--ok);
  }
  .removed {
    color: var(--bad);
  }
  /* In one column, a step's key comes before the tree, which would push it out of view. */
  @container etcd (max-width: 699.98px) {
    .pointed {
      order: -1;
    }
  }
</style>
