<!-- A table that compares the etcd members' roles, terms, commit indexes, logs and disk contents. -->
<script lang="ts">
  import type { etcdInside } from '#lab';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { componentOf, etcdReach, memberMachines, reachOf, roleLabel, stateStyle } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { groupedNumber } from '../../../model/lab-clock.ts';
  import LogRows from './log-rows.svelte';
  import type { MemberStates } from './log-comparison.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { insides, indexes }: { insides: MemberStates; indexes: readonly number[] } = $props();
  const { lab, router } = getViews();
  const texts = $derived(etcdTexts().members);
  const reach = $derived(etcdReach(lab.machines, lab.faults));
  const columns = $derived(
    memberMachines(lab.machines).map((machine) => ({
      name: machine.name,
      look: stateStyle(machine.state === 'running' ? (componentOf(machine, 'etcd')?.state ?? 'absent') : machine.state),
      reaches: reachOf(machine.name, lab.machines, lab.faults),
    })),
  );
  const kibibytes = (bytes: number): string => groupedNumber(Math.ceil(bytes / 1_024));
  const upTo = (index: number): string => (index > 0 ? texts.upTo(groupedNumber(index)) : texts.noneYet);
</script>

{#snippet row(title: string, format: (member: etcdInside.Member) => string)}
  <tr>
    <th scope="row">{title}</th>
    {#each columns as { name } (name)}
      {const member = $derived(insides.get(name))}
      <td>{member ? format(member) : '–'}</td>
    {/each}
  </tr>
{/snippet}

<p class={{ bad: !reach.hasQuorum }} role="status">
  {texts.reach(reach.together, reach.members, reach.quorum)}
  {reach.hasQuorum ? texts.mayGo(reach.together - reach.quorum) : texts.noQuorum}
</p>
<div class="scroll">
  <table aria-label={texts.title} style:--members={columns.length}>
    <colgroup>
      <col class="titles" />
      {#each columns as { name, look } (name)}
        <col class={{ leads: look.tone === 'serving' && insides.get(name)?.role === 'leader', silent: look.tone !== 'serving' }} />
      {/each}
    </colgroup>
    <thead>
      <tr>
        <th scope="col"><b>{texts.title}</b></th>
        {#each columns as { name, look, reaches } (name)}
          <th scope="col">
            <Button variant="link" onclick={() => router.select({ kind: 'component', machine: name, component: 'etcd' })}>{name}</Button>
            {#if look.tone !== 'serving'}
              <b><Icon name={look.mark} />&nbsp;{look.label}</b>
            {:else if reaches < reach.quorum}
              <b>{texts.reaches(reaches, reach.members)}</b>
            {/if}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {@render row(texts.role, ({ role }) => roleLabel(role))}
      {@render row(texts.term, ({ term }) => String(term))}
      {@render row(texts.commit, ({ commit }) => groupedNumber(commit))}
      {@render row(texts.applied, ({ applied }) => groupedNumber(applied))}
    </tbody>
    <LogRows {insides} {indexes} names={columns.map(({ name }) => name)} />
    <tbody>
      <tr><th scope="rowgroup" colspan={columns.length + 1}>{texts.onDisk}</th></tr>
      {@render row(texts.wal, ({ walIndex }) => upTo(walIndex))}
      {@render row(texts.snapshot, ({ snapshotIndex }) => upTo(snapshotIndex))}
      {@render row(texts.database, ({ sizeBytes, sizeInUseBytes }) => texts.size(kibibytes(sizeBytes), kibibytes(sizeInUseBytes)))}
    </tbody>
  </table>
</div>
<p class="soft">
  {texts.explained}
  {#if insides.size < columns.length}{texts.silent}{/if}
</p>

<style>
  .scroll {
    position: relative;
    overflow-x: auto;
  }
  table {
    min-width: calc(96px + var(--members) * 78px);
  }
  .titles {
    width: 96px;
  }
  .leads {
    background: var(--accent-soft);
  }
  .silent {
    background: var(--sunk);
  }
  @container etcd (min-width: 600px) {
    .titles {
      width: 30%;
    }
  }
  @container etcd (min-width: 1000px) {
    .titles {
      width: 44%;
    }
  }
</style>
