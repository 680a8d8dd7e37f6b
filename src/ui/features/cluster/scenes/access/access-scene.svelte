<!-- The Access scene shows a request on its way through the API server, where it stopped, and why. -->
<script lang="ts">
  import type { Span } from '../../../../model/trace/followed-request.ts';
  import { commandOf } from '../../../../model/trace/hops.ts';
  import { text, endMsOf } from '../../../../model/trace/span-fields.ts';
  import { startTicker } from '../../../../state/updates/ticker.ts';
  import { UpdateScheduler } from '../../../../state/updates/update-scheduler.ts';
  import { replayableCommands } from '../../replay/request-spans.ts';
  import { accessRequestOf, mainRequestOf, isFromDashboard } from './access-request.ts';
  import RuleTable from './rule-table.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
  import { awaitsPrediction } from '../../../../state/neutral.ts';
  import SceneFrame from '../parts/scene-frame.svelte';
  import Outcome from '../parts/outcome.svelte';

  const LOOK_MS = 500;
  const COMMANDS_MAX = 20;

  const { isSmall = false }: { isSmall?: boolean } = $props();
  const { lab, trace, learning } = getViews();
  const texts = $derived(controlPlaneSceneTexts().access);
  /** The spans aren't reactive, so that they cost nothing while no scene is open. */
  let newest = $state.raw<Span>();
  let chosenId = $state('');
  $effect(() => startTicker(new UpdateScheduler(), () => (newest = trace.spans.at(-1)), LOOK_MS));

  const commands = $derived(
    newest
      ? [...replayableCommands(trace.spans, lab.traffic?.fetches.roots ?? []), ...trace.spans.filter(isFromDashboard)].sort(
          (a, b) => endMsOf(b) - endMsOf(a),
        )
      : [],
  );
  const chosen = $derived(commands.find(({ traceId }) => traceId === chosenId));
  /** A script in a pod runs commands all the time, and some commands send no request. */
  const root = $derived(
    chosen ??
      commands.find(
        (each) =>
          isFromDashboard(each) ||
          (each.machine === 'workstation' && (text(each, 'process.exit.code') !== '0' || mainRequestOf(each, trace.spans))),
      ),
  );
  const span = $derived(newest && root && mainRequestOf(root, trace.spans));
  const request = $derived(span && accessRequestOf(span));
  const options = $derived(
    commands
      .filter((each, at) => at < COMMANDS_MAX || each === chosen)
      .map(
        (each) =>
          [
            each.traceId,
            (isFromDashboard(each) ? `${text(each, 'http.request.method')} ${text(each, 'url.path')}` : commandOf(each)).slice(0, 90),
          ] as const,
      ),
  );
  const headline = $derived.by(() => {
    if (!request) return root && texts.unanswered;
    if (request.decision.review) return texts.review(request.decision.review.isAllowed);
    const at = request.stages.findIndex(({ state }) => state === 'faulty');
    const stage = request.stages[at]?.name ?? texts.stages[at];
    return stage ? texts.stopped(stage) : texts.passed;
  });
</script>

<SceneFrame {texts} {headline} {isSmall} {options} chosen={chosen?.traceId} onChoose={(id) => (chosenId = id)}>
  {#if request}
    {@const { authorization, decision } = request}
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
      <p class="part spread">
        <code class="soft">{text(request.span, 'http.request.method')} {text(request.span, 'url.path')}</code><b
          >{texts.server(request.span.machine)}</b
        >
      </p>
      <ol class="plain-list">
        {#each request.stages as { state, name, result, detail }, at (at)}
          <li class="tile {state}">
            <h3>{at + 1}. {name ?? texts.stages[at]}</h3>
            {#if state === 'absent'}{result}{:else}<Outcome isGood={state === 'good'} text={result} />{/if}
            {#if detail}<span>{detail}</span>{/if}
          </li>
        {/each}
      </ol>
    </div>
    {#if decision.message && authorization?.isAllowed !== false}<p class="tile faulty"><code>{decision.message}</code></p>{/if}
    {#if !awaitsPrediction(learning)}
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
      {#if authorization?.rules.length}<RuleTable {...authorization} />{/if}
    {/if}
  {:else}<p class="soft">
      {#if root}<code>{commandOf(root)}</code>{:else}{texts.none}{/if}
    </p>{/if}
</SceneFrame>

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
  ul {
    padding-left: var(--s4);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(4, auto);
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
  @container scene (max-width: 620px) {
    ol h3 {
      font-size: var(--text-small);
    }
    ol > li.tile {
      padding-inline: var(--s1);
    }
  }
  @media (max-height: 599.98px) {
    dl + p.spread {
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
