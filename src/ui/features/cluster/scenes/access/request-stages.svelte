<!-- Shows a request on its way through the API server, where it stopped, and why. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { clientOf, requestLineOf } from '../../../../model/trace/clients.ts';
  import { agentOf, text } from '../../../../model/trace/span-fields.ts';
  import { getViews } from '../../../../state/context.ts';
  import { withholdsDiagnoses } from '../../../../state/neutral.ts';
  import Outcome from '../parts/outcome.svelte';
  import { stageNames, type AccessRequest } from './access-request.ts';
  import RuleTable from './rule-table.svelte';
  import Icon from '../../../../components/icon.svelte';
  import KindChip from '../../../../components/kind-chip.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';

  /** `children` goes above the RBAC rules, unless those explain a denial. On a phone it goes first, because the stages fill the screen. */
  const { request, isRemote, children }: { request: AccessRequest; isRemote: boolean; children: Snippet } = $props();
  const { learning, layout } = getViews();
  const texts = $derived(controlPlaneSceneTexts().access);
  const { span, authorization, decision } = $derived(request);
  const names = $derived(stageNames());
  const areRulesFirst = $derived(
    authorization?.isAllowed === false && (authorization.dangling.length > 0 || authorization.rules.some(({ isDefault }) => !isDefault)),
  );
  /** An administrator's rule allows everything, so it explains nothing that the stage doesn't say. */
  const isAdministrator = $derived(authorization?.isAllowed && authorization.rules[0]?.role.endsWith(' cluster-admin'));
</script>

{#if layout.isCompact}{@render children()}{/if}
<div class="surface">
  {#if authorization}
    <dl class="part spread">
      <div>
        <dt class="soft">{texts.who}</dt>
        <dd>{authorization.user}</dd>
      </div>
      {#each ['verb', 'resource', 'name', 'namespace'] as const as part (part)}
        {#if authorization.asked[part]}<div>
            <dt class="soft">{texts.parts[part]}</dt>
            <dd>{authorization.asked[part]}</dd>
          </div>{/if}
      {/each}
    </dl>
  {/if}
  <p class={['part way flex-wrap', { local: !isRemote }]}>
    <b title={text(span, 'user_agent.original')} data-client>{texts.sentBy(isRemote ? clientOf(span) : agentOf(span))}</b>
    <code>{requestLineOf(span)}</code>
    <span><Icon name="ArrowRight" /> <KindChip kind="kube-apiserver" wraps>{texts.server(span.machine)}</KindChip></span>
  </p>
  <ol class="plain-list">
    {#each request.stages as { state, name, result, detail }, at (at)}
      <li class="tile {state}">
        <h3>
          {at + 1}. {#if (name ?? names[at]) === 'etcd'}<KindIcon kind="etcd" isQuiet={state === 'absent'} />{/if}
          {name ?? names[at]}
        </h3>
        {#if state === 'absent'}{result}{:else}<Outcome isGood={state === 'good'} text={result} />{/if}
        {#if detail}<span>{detail}</span>{/if}
      </li>
    {/each}
  </ol>
</div>
{#if decision.message && authorization?.isAllowed !== false}<p class="tile faulty"><code>{decision.message}</code></p>{/if}
{#if !areRulesFirst && !layout.isCompact}{@render children()}{/if}
{#if !withholdsDiagnoses(learning)}
  {#if Object.keys(decision.changes).length > 0}
    <div class="surface part" data-changes>
      <h3>{texts.changes}</h3>
      {#each Object.entries(decision.changes) as [plugin, changes] (plugin)}
        <b>{plugin}</b>
        <ul>
          {#each changes as change, at (at)}<li><code>{change}</code></li>{/each}
        </ul>
      {/each}
    </div>
  {/if}
  {#if authorization && isAdministrator}
    <details><summary class="soft">{texts.showRule}</summary><RuleTable {...authorization} /></details>
  {:else if authorization && authorization.rules.length + authorization.dangling.length > 0}<RuleTable {...authorization} />{/if}
{/if}
{#if areRulesFirst && !layout.isCompact}{@render children()}{/if}

<style>
  dl,
  dd,
  ul {
    margin: 0;
  }
  dl {
    border-bottom: 1px solid var(--line-soft);
  }
  dd {
    font-family: var(--mono);
    font-weight: 700;
  }
  .way {
    align-items: center;
    gap: 0 var(--s2);
  }
  ul {
    padding-left: var(--s4);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(5, auto);
    gap: 16px;
    margin: 0 var(--s2h) var(--s2h);
  }
  .tile {
    position: relative;
  }
  .tile + .tile::before {
    content: '';
    position: absolute;
    top: 50%;
    left: -17px;
    width: 16px;
    border-top: 2px solid var(--accent);
  }
  .tile + .tile.absent::before {
    border-top: 2px dotted var(--line-control);
  }
  ol h3 {
    white-space: nowrap;
  }
  @container scene (max-width: 760px) {
    ol h3 {
      font-size: var(--text-small);
    }
    ol > li.tile {
      padding-inline: var(--s1);
    }
  }
  @container scene (461px <= width <= 640px) {
    ol {
      column-gap: 6px;
    }
    ol h3 {
      white-space: normal;
    }
    .tile + .tile::before {
      left: -7px;
      width: 6px;
    }
  }
  @media (max-height: 599.98px) {
    dl + p.local {
      display: none;
    }
    ol {
      margin-top: var(--s1h);
    }
  }
  @container scene (max-width: 460px) {
    ol {
      grid-template-columns: minmax(0, 1fr);
    }
    .tile + .tile::before {
      top: -10px;
      left: 16px;
      rotate: 90deg;
    }
  }
</style>
