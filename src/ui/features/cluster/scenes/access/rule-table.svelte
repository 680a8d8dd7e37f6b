<!-- Shows the RBAC rule that allowed a request, or the user's rules with the nearest miss first. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import Outcome from '../parts/outcome.svelte';
  import Icon from '../../../../components/icon.svelte';
  import type { decisions } from '#lab';
  import { getViews } from '../../../../state/context.ts';

  const RULES_SHOWN = 3;
  const VALUES_SHOWN = 5;

  const { user, asked, isAllowed, rules }: decisions.Authorization = $props();
  const { layout } = getViews();
  const texts = $derived(controlPlaneSceneTexts().access);
  const shown = $derived(rules.filter(({ isDefault }) => isAllowed || !isDefault).slice(0, layout.isShort ? 1 : RULES_SHOWN));
  const others = $derived(rules.filter((rule) => !shown.includes(rule)));
  const parts = $derived(
    (['verb', 'resource', 'group', 'name', 'namespace'] as const).filter(
      (part) => part !== 'name' || rules.some(({ grants }) => grants.name.length > 0),
    ),
  );
  const empty = $derived({ verb: '–', resource: '–', group: texts.core, name: texts.anyName, namespace: texts.clusterWide });

  function valuesOf({ grants }: decisions.ConsideredRule, part: decisions.RulePart): string {
    const all = grants[part].toSorted((a, b) => Number(b === asked[part]) - Number(a === asked[part])).map((value) => value || empty[part]);
    const more = all.length > VALUES_SHOWN ? ` ${controlPlaneSceneTexts().more(all.length - VALUES_SHOWN)}` : '';
    return all.slice(0, VALUES_SHOWN).join(', ') + more || (part === 'group' ? '–' : empty[part]);
  }
</script>

{#snippet table(rows: readonly decisions.ConsideredRule[])}
  <table>
    <thead
      ><tr
        ><th class="binding">{texts.binding}</th>{#each parts as part (part)}<th class={part}>{texts.parts[part]}</th>{/each}</tr
      ></thead
    >
    {#each rows as rule, at (at)}
      {@const isNearest = !isAllowed && rule === shown[0]}
      <tbody class:faulty={isNearest}>
        <tr>
          <td>{rule.binding}<br /><Icon name="ArrowRight" /> <b>{rule.role}</b></td>
          {#each parts as part (part)}<td data-label={texts.parts[part]}
              ><Outcome isGood={!rule.misses.includes(part)} text={valuesOf(rule, part)} /></td
            >{/each}
        </tr>
        {#if isNearest}<tr
            ><td colspan={parts.length + 1} data-nearest
              ><b>{texts.nearest}</b> {rule.misses.map((part) => `${asked[part] || empty[part]} (${texts.parts[part]})`).join(', ')}</td
            ></tr
          >{/if}
      </tbody>
    {/each}
  </table>
{/snippet}

<div class="surface">
  <div class="part spread">
    <h3>{isAllowed ? texts.allowedBy : texts.rulesOf(user)}</h3>
    <p class="soft">{texts.mustMatch}</p>
  </div>
  {#if shown.length > 0}{@render table(shown)}{:else}<p class="part faulty">{texts.onlyDefaults}</p>{/if}
  {#if others.length > 0}<details><summary class="part soft">{texts.others}</summary>{@render table(others)}</details>{/if}
  <p class="part soft">{texts.noDeny}</p>
</div>

<style>
  .binding {
    width: 28%;
  }
  .resource {
    width: 23%;
  }
  .namespace {
    width: 17%;
  }
</style>
