<!-- An object as YAML, for reading. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import type { ShownObject } from '../context.ts';
  import { followYaml } from '../object-yaml.svelte.ts';
  import { keyParts, withoutStatus } from '../yaml-text.ts';
  import Button from '../../../../components/button.svelte';
  import Notice from '../../../../components/notice.svelte';

  const { shown }: { shown: ShownObject } = $props();
  let isAsked = $state(false);
  /** A Secret's YAML isn't fetched until the user asks for it. */
  const isHidden = $derived(shown.resource.kind === 'Secret' && !isAsked);
  let hasStatus = $state(false);
  const yaml = followYaml(() => (isHidden ? undefined : shown));
  const lines = $derived((hasStatus ? yaml.text : withoutStatus(yaml.text)).trimEnd().split('\n'));
</script>

{#if isHidden}<Button variant="link" onclick={() => (isAsked = true)}>{objectTexts().yaml.show}</Button>{/if}
{#if yaml.problem}<Notice tone="error">{yaml.problem}</Notice>{/if}
{#if yaml.text !== ''}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls is reached by keyboard) -->
  <pre class="well" tabindex="0">{#each lines as line, at (at)}{const [before, key, rest] = $derived(keyParts(line))}<div>{before}<span
          >{key}</span
        >{rest}</div>{/each}</pre>
  {#if shown.object.status}<label class="fine-print">
      <input type="checkbox" bind:checked={hasStatus} />
      {dashboardTexts().yaml.withStatus}
    </label>{/if}
{/if}

<style>
  label {
    display: block;
    margin-top: var(--s2);
  }
  pre {
    max-height: 420px;
    overflow: auto;
    margin: 0;
    padding: 9px var(--s3);
    font: var(--text-small) / 18px var(--mono);
  }
  span {
    color: var(--accent);
  }
</style>
