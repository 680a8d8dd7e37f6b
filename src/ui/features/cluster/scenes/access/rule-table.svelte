<!-- Shows the RBAC rule that allowed a request. For a denied request, it lists the user's rules, with the closest match first. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import type { decisions } from '#lab';
  import Outcome from '../parts/outcome.svelte';
  import { shortList } from '../parts/short-list.ts';
  import Icon from '../../../../components/icon.svelte';
  import Marked from '../../../../components/marked.svelte';
  import { getViews } from '../../../../state/context.ts';

  const RULES_SHOWN = 3;
  const VALUES_SHOWN = 5;
  const RESOURCES_SHOWN = 3;

  const { user, asked, isAllowed, rules, dangling }: decisions.Authorization = $props();
  const { layout, router } = getViews();
  const texts = $derived(controlPlaneSceneTexts().access);
  /** Whether to list a rule. A built-in role has dozens of rules, so only its closest match is listed. */
  const isRelevant = (rule: decisions.ConsideredRule): boolean =>
    isAllowed || (!rule.isDefault && (!rule.isBuiltIn || rules.find(({ key }) => key === rule.key) === rule));
  const shown = $derived(rules.filter(isRelevant).slice(0, layout.isShort ? 1 : RULES_SHOWN));
  const others = $derived(rules.filter((rule) => !shown.includes(rule)));
  const parts = $derived(
    (['verb', 'resource', 'group', 'name', 'namespace'] as const).filter(
      (part) => part !== 'name' || rules.some(({ grants }) => grants.name.length > 0),
    ),
  );
  const empty = $derived({ verb: '–', resource: '–', group: texts.core, name: texts.anyName, namespace: texts.clusterWide });

  function valuesOf({ grants }: decisions.ConsideredRule, part: decisions.RulePart): string {
    const all = grants[part].toSorted((a, b) => Number(b === asked[part]) - Number(a === asked[part])).map((value) => value || empty[part]);
    return shortList(all, part === 'resource' ? RESOURCES_SHOWN : VALUES_SHOWN) || (part === 'group' ? '–' : empty[part]);
  }

  function missText({ grants }: decisions.ConsideredRule, part: decisions.RulePart): string {
    if (part === 'namespace') return texts.misses.namespace(grants.namespace[0]!, asked.namespace);
    return texts.misses[part](part === 'group' ? asked.group || '""' : asked[part]);
  }
</script>

{#snippet link({ key, binding }: decisions.NamedBinding)}
  <button type="button" onclick={() => router.showScene({ show: 'access', binding: key })}>{binding}</button>
{/snippet}

{#snippet table(rows: readonly decisions.ConsideredRule[])}
  <table>
    <thead>
      <tr>
        <th class="binding">{texts.binding}</th>{#each parts as part (part)}<th class={part}>{texts.parts[part]}</th>{/each}
      </tr>
    </thead>
    {#each rows as rule, at (at)}
      {const isNearest = $derived(!isAllowed && rule === shown[0])}
      <tbody class={{ faulty: isNearest }}>
        <tr>
          <td>{@render link(rule)}<br /><Icon name="ArrowRight" /> <b>{rule.role}</b></td>
          {#each parts as part (part)}<td data-label={texts.parts[part]}>
              <Outcome isGood={!rule.misses.includes(part)} text={valuesOf(rule, part)} />
            </td>{/each}
        </tr>
        {#if isNearest}<tr>
            <td colspan={parts.length + 1} data-nearest>
              <b>{texts.nearest}</b>
              <Marked text={rule.misses.map((part) => missText(rule, part)).join(' ')} />
            </td>
          </tr>{/if}
      </tbody>
    {/each}
  </table>
{/snippet}

<div class="surface">
  <div class="part spread">
    <h3>{isAllowed ? texts.allowedBy : texts.rulesOf(user)}</h3>
    <p class="soft">{texts.mustMatch}</p>
  </div>
  {#each dangling as each (each.key)}
    <p class="part faulty" data-dangling>
      {@render link(each)}
      <Icon name="ArrowRight" /> <b>{each.role}</b>
      <Outcome isGood={false} text={texts.notFound(each.role.startsWith('Cluster') ? '' : asked.namespace)} />
    </p>
  {/each}
  {#if shown.length > 0}{@render table(shown)}{:else if dangling.length === 0}<p class="part faulty">{texts.onlyDefaults}</p>{/if}
  {#if others.length > 0}<details><summary class="part soft">{texts.others}</summary>{@render table(others)}</details>{/if}
  <p class="part soft">{texts.noDeny}</p>
</div>

<style>
  button {
    min-height: 24px;
    padding: 0;
    color: var(--accent);
    text-align: left;
    text-decoration: underline;
  }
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
