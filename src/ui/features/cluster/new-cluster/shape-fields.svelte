<!-- The fields of a new cluster. They start with a preset's values, and report every change. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { MINORS } from '#releases';
  import { SUPPORTED } from '#spec';
  import { panelTexts } from '#texts/en/panel.ts';
  import { versionLabel } from './end-of-life.ts';
  import type { Shape } from './presets.ts';

  const { first, onChange }: { first: Shape; onChange: (shape: Shape) => void } = $props();
  const words = $derived(panelTexts().newCluster);
  const wanted = $state(untrack(() => ({ ...first })));
  let hostNames = $state(untrack(() => first.hosts.join(', ')));
  const isBlank = $derived(wanted.controlPlanes === 0);

  $effect(() => onChange({ ...wanted, hosts: hostNames.split(/[\s,]+/).filter((name) => name !== '') }));
</script>

<div>
  <label>
    {words.version}
    <select class="control" required bind:value={wanted.kubernetesVersion} {@attach (field) => field.focus()}>
      {#each MINORS as minor (minor)}<option value={minor}>{versionLabel(minor)}</option>{/each}
    </select>
  </label>
  <label>
    {words.topology}
    <select class="control" disabled={isBlank} bind:value={wanted.topology}>
      <option value="stacked">{words.stacked}</option><option value="external">{words.external}</option>
    </select>
  </label>
  <label>{words.planes} <input class="control" type="number" min="0" max="5" required bind:value={wanted.controlPlanes} /></label>
  {#if !isBlank}
    {#if wanted.topology === 'external'}
      <label>{words.members} <input class="control" type="number" min="1" max="5" required bind:value={wanted.etcdMembers} /></label>
    {/if}
    <label>{words.workers} <input class="control" type="number" min="0" max="57" required bind:value={wanted.workers} /></label>
    <label>
      {words.proxyMode}
      <select class="control" required bind:value={wanted.proxyMode}>
        {#each SUPPORTED.proxyMode as mode (mode)}<option value={mode}>{mode === 'ipvs' ? words.ipvs : mode}</option>{/each}
      </select>
    </label>
    <label>
      {words.cloud}
      <select class="control" required bind:value={wanted.cloudProvider}>
        <option value="none">{words.noCloud}</option><option value="lab">{words.labCloud}</option>
      </select>
    </label>
  {/if}
  <label>{words.seed} <input class="control" type="number" step="1" placeholder={words.noSeed} bind:value={wanted.seed} /></label>
  <label class="names">
    {words.hosts}
    <input
      class="control"
      placeholder={words.hostsExample}
      autocapitalize="off"
      spellcheck="false"
      required={isBlank}
      bind:value={hostNames}
    />
  </label>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(140px, 1fr));
    align-items: end;
    gap: var(--s3);
  }
  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s0h);
  }
  .names {
    grid-column: 1 / -1;
  }
</style>
