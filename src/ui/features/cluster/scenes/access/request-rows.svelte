<!-- Compares several requests: each is a row that shows how far it got. A click shows its details. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import Icon from '../../../../components/icon.svelte';
  import type { ApiCall } from '../../../../model/trace/api-calls.ts';
  import { codeOf } from '../../../../model/trace/span-fields.ts';
  import Outcome from '../parts/outcome.svelte';
  import { stageNames, type AccessRequest } from './access-request.ts';

  interface Props {
    rows: readonly { readonly call: ApiCall; readonly request: AccessRequest }[];
    shown: AccessRequest;
    onChoose: (call: ApiCall) => void;
  }

  const { rows, shown, onChoose }: Props = $props();
  const texts = $derived(controlPlaneSceneTexts().access);
  const names = $derived(stageNames());
</script>

<div class="surface" data-requests>
  <table>
    <thead>
      <tr>
        <th class="command">{texts.several.title}</th>
        {#each names as name (name)}<th>{name}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { call, request } (request.span.traceId + request.span.spanId)}
        <tr>
          <td>
            <button
              type="button"
              class="truncated"
              title={call.label}
              aria-pressed={request.span === shown.span}
              onclick={() => onChoose(call)}
            >
              <code>{call.label}</code>
            </button>
          </td>
          {#each request.stages as { state, result }, at (at)}
            <td class={{ faulty: state === 'faulty' }} data-label={names[at]}>
              {#if state === 'faulty'}<Outcome isGood={false} text={String(codeOf(request.span))} />
              {:else}
                <span class={state === 'good' ? 'passed' : 'soft'} aria-hidden="true">
                  {#if state === 'good'}<Icon name="Check" />{:else}–{/if}
                </span>
                <span class="visually-hidden">{result}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .surface {
    overflow: hidden;
  }
  .surface th {
    line-height: 26px;
  }
  .surface table {
    table-layout: auto;
  }
  .surface :is(th, td) {
    padding-block: 1px;
    white-space: nowrap;
  }
  tbody tr:last-child {
    border-bottom: 0;
  }
  .command,
  td:first-child {
    width: 100%;
    max-width: 0;
  }
  button {
    display: block;
    width: 100%;
    min-height: 24px;
    padding: 0;
    outline-offset: -2px;
    text-align: left;
  }
  button:hover,
  [aria-pressed='true'] {
    color: var(--accent);
    text-decoration: underline;
  }
  .passed {
    color: var(--ok);
  }
  /* A narrow scene has room only for the stage that refused. */
  @container scene (max-width: 760px) {
    thead,
    .surface td[data-label]:not(.faulty) {
      display: none;
    }
    .surface :is(tr, td) {
      display: block;
      max-width: none;
    }
    .surface button {
      white-space: normal;
      overflow-wrap: anywhere;
    }
    .faulty::before {
      content: attr(data-label) ': ';
    }
  }
</style>
