<!-- Table rows for Raft log entries: each entry's request, and its term and replication state on each member. -->
<script lang="ts">
  import type { etcdInside } from '#lab';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { groupedNumber } from '../../../model/lab-clock.ts';
  import { bestFirst, entryAt, entryStateOn, type EntryState, type MemberStates } from './log-comparison.ts';
  import type { IconName } from '../../../components/icons.ts';
  import Icon from '../../../components/icon.svelte';

  const MARKS: Readonly<Record<EntryState, IconName>> = {
    committed: 'Check',
    written: 'Circle',
    received: 'CircleDashed',
    inSnapshot: 'Check',
    missing: 'X',
  };

  const { insides, indexes, names }: { insides: MemberStates; indexes: readonly number[]; names: readonly string[] } = $props();
  const texts = $derived(etcdTexts().log);
  const requestOf = (entry: etcdInside.Entry | undefined): string => (entry ? entry.request || texts.newLeader : '');
</script>

<tbody>
  <tr><th scope="rowgroup" colspan={names.length + 1}>{texts.title}</th></tr>
  {#each indexes as index, at (at)}
    {const leading = $derived(bestFirst(insides).flatMap((member) => entryAt(member, index) ?? [])[0])}
    <tr class={['entry', { gap: (indexes[at + 1] ?? index) < index - 1 }]}>
      <th scope="row" title={requestOf(leading)}>
        <div>{groupedNumber(index)} <code class="soft"><bdi>{requestOf(leading)}</bdi></code></div>
      </th>
      {#each names as name (name)}
        {const member = $derived(insides.get(name))}
        {#if member}
          {const entry = $derived(entryAt(member, index))}
          {const held = $derived(entryStateOn(member, index))}
          <td title={requestOf(entry)}>
            {#if entry}<span class="term soft">{texts.term(entry.term)}</span>{/if}
            {#if entry && entry.term !== leading?.term}
              <b><Icon name="EqualNot" /> {texts.differs}</b>
            {:else}
              <span class={held}><Icon name={MARKS[held]} /> {texts.held[held]}</span>
            {/if}
          </td>
        {:else}<td>–</td>{/if}
      {/each}
    </tr>
  {/each}
</tbody>

<style>
  div {
    display: flex;
    align-items: baseline;
    gap: 0 var(--s2);
    white-space: nowrap;
  }
  /* Truncate at the start, because the end of a key names the object. */
  code {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    direction: rtl;
  }
  .term {
    margin-right: var(--s1);
  }
  .missing,
  .received,
  .written {
    font-weight: 600;
  }
  .gap > * {
    border-bottom: 2px dashed var(--line-control);
  }
  @container etcd (max-width: 599.98px) {
    div {
      flex-direction: column;
    }
    .term {
      display: block;
    }
    td :global(svg) {
      display: none;
    }
  }
</style>
