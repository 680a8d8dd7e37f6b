<!-- The presets as radio buttons, each with a picture and one sentence, and the key to the pictures. -->
<script lang="ts">
  import { panelTexts } from '#texts/en/panel.ts';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { versionLabel } from './end-of-life.ts';
  import PresetPicture from './preset-picture.svelte';
  import type { Preset } from './presets.ts';

  const KINDS = ['kubectl', 'kubelet', 'load-balancer', 'kube-apiserver', 'etcd'] as const;

  const { presets, chosen, onChoose }: { presets: readonly Preset[]; chosen: Preset; onChoose: (preset: Preset) => void } = $props();
  const words = $derived(panelTexts().newCluster);
  const name = $props.id();
</script>

<div class="cards" role="radiogroup" aria-label={words.choose}>
  {#each presets as preset (preset.id)}
    {const { title, about } = $derived(words.presets[preset.id])}
    <label for="{name}-{preset.id}" class={{ chosen: preset === chosen }}>
      <PresetPicture {preset} />
      <span class="text">
        <span class="title flex-row">
          <input type="radio" id="{name}-{preset.id}" {name} checked={preset === chosen} onchange={() => onChoose(preset)} />
          <b>{title}</b>
        </span>
        <span class="compact-text">{about}</span>
        <span class="fine-print">Kubernetes {versionLabel(preset.shape.kubernetesVersion)}</span>
      </span>
    </label>
  {/each}
</div>
<p class="key flex-wrap fine-print" aria-hidden="true">
  {#each KINDS as kind (kind)}<span class="flex-row"><KindIcon {kind} /> {words.key[kind]}</span>{/each}
</p>

<style>
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(290px, 100%), 1fr));
    gap: var(--s2);
  }
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s2h);
    padding: var(--s1h);
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    cursor: pointer;
  }
  label:hover {
    border-color: var(--ink);
  }
  label.chosen {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
    background: var(--accent-soft);
  }
  .text {
    display: grid;
    grid-template-rows: auto 1fr auto;
    gap: var(--s0h);
    padding-block: var(--s0h);
  }
  .title,
  .key span {
    gap: var(--s1h);
  }
  input {
    flex: none;
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
  .key {
    gap: var(--s1) var(--s4);
  }
</style>
