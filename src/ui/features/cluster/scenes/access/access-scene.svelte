<!--
  The Access scene: the learner's last request, or the RBAC objects that it changed. It watches RBAC objects only while it draws them.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { shortName, type KubeObject } from '#diagnoses';
  import ToggleGroup from '../../../../components/toggle-group.svelte';
  import { apiCallsIn, listedCalls, type ApiCall } from '../../../../model/trace/api-calls.ts';
  import type { Span } from '../../../../model/trace/followed-request.ts';
  import { text } from '../../../../model/trace/span-fields.ts';
  import { getViews } from '../../../../state/context.ts';
  import { followList } from '../../../../state/lab/follow-list.svelte.ts';
  import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
  import { awaitsPrediction, withholdsDiagnoses } from '../../../../state/neutral.ts';
  import { startTicker } from '../../../../state/updates/ticker.ts';
  import { UpdateScheduler } from '../../../../state/updates/update-scheduler.ts';
  import WhyLine from '../../why/why-line.svelte';
  import SceneFrame from '../parts/scene-frame.svelte';
  import { grantHeadline, requestHeadline, requestsHeadline } from './access-headline.ts';
  import { accessRequestOf, bindingToBlame, isRefused, type AccessRequest } from './access-request.ts';
  import StartingFacts from './starting-facts.svelte';
  import GrantPicture from './grant-picture.svelte';
  import { GRANT_PATHS, grantOf, kindOf, ownObjects, rbacKey, userFocus, writtenFocus, type Binding, type Role } from './grant.ts';
  import RequestRows from './request-rows.svelte';
  import RequestStages from './request-stages.svelte';
  import KindChip from '../../../../components/kind-chip.svelte';

  const LOOK_MS = 500;
  const LABEL_MAX = 160;
  const BINDINGS_MAX = 100;
  const ROWS_MAX = 5;
  const VIEWS = ['request', 'permissions'] as const;

  const { lab, trace, router, learning, layout } = getViews();
  const texts = $derived(controlPlaneSceneTexts());
  /** The latest span. It's polled because `trace.spans` isn't reactive, so that adding a span stays cheap. */
  let newest = $state.raw<Span | undefined>(trace.spans.at(-1));
  $effect(() => startTicker(new UpdateScheduler(), () => (newest = trace.spans.at(-1)), LOOK_MS));
  let chosen = $state.raw<ApiCall>();
  let chosenView = $state<(typeof VIEWS)[number]>();

  const calls = $derived.by(() => {
    void lab.traffic?.fetchChanges;
    const all = newest ? apiCallsIn(trace.spans, lab.traffic?.fetches.roots ?? [], trace.setupEndMs) : [];
    // List only commands that reached the API server, and failed kubectl commands. The rest sent nothing, or called an application.
    return listedCalls(all.filter(({ root, request }) => request || (root.name === 'kubectl' && text(root, 'process.exit.code') !== '0')));
  });
  /** Returns a call's list key. Other clients' calls are keyed by label, so that a repeated request keeps its place in the list. */
  const keyOf = ({ isOwn, root, label }: ApiCall): string => (isOwn ? root.traceId + root.spanId : label);
  const latest = $derived(calls.find(({ isOwn }) => isOwn));
  const call = $derived(chosen ?? latest ?? (learning.session ? undefined : calls[0]));
  const span = $derived(call?.request);
  const request = $derived(span && accessRequestOf(span));
  /** The refused requests of the lesson's step, oldest first, if there are several to compare. */
  const rows = $derived.by(() => {
    const all = calls
      .filter(({ isOwn, root }) => isOwn && root.wallMs >= learning.stepStartMs)
      .flatMap((each) => (each.request ? { call: each, request: accessRequestOf(each.request) } : []))
      .filter((row) => isRefused(row.request));
    return all.length > 1 ? all.slice(0, ROWS_MAX).reverse() : [];
  });
  const isSummedUp = $derived(!chosen && rows.some((row) => row.call === call));
  const written = $derived(request && writtenFocus(request));
  const view = $derived(router.scene.binding ? 'permissions' : (chosenView ?? (written ? 'permissions' : 'request')));

  function showView(next: typeof chosenView): void {
    chosenView = next;
    if (router.scene.binding) router.adjust({ scene: { show: 'access' } });
  }
  /** The learner's latest command that the scene has shown. A new command resets the choice of view. */
  let followed = untrack(() => latest?.root);
  $effect(() => {
    if (latest?.root === followed) return;
    followed = latest?.root;
    if (!followed) chosen = undefined;
    else if (!chosen) untrack(() => showView(undefined));
  });

  function watch<T extends KubeObject>(paths: readonly string[]): () => T[] | undefined {
    const lists = paths.map((path) => new WatchedList<T>(path, lab));
    for (const list of lists) followList(lab, () => (view === 'permissions' ? list : undefined));
    return () => (lists.some(({ state }) => state === 'waiting') ? undefined : lists.flatMap(({ all }) => all));
  }
  const read = {
    bindings: watch<Binding>(GRANT_PATHS.bindings),
    roles: watch<Role>(GRANT_PATHS.roles),
    accounts: watch(GRANT_PATHS.accounts),
  };
  const objects = $derived.by(() => {
    const [bindings, roles, accounts] = [read.bindings(), read.roles(), read.accounts()];
    return bindings && roles && accounts && { bindings, roles, accounts };
  });
  const named = $derived(objects?.bindings.find((each) => rbacKey(each) === router.scene.binding));
  const grant = $derived(
    objects && grantOf(named ? { binding: rbacKey(named) } : (written ?? (request ? userFocus(request) : {})), objects),
  );
  const explained = $derived(view === 'request' ? request && bindingToBlame(request) : grant?.binding && rbacKey(grant.binding));

  function headlineOf(shown: AccessRequest): string {
    return isSummedUp ? requestsHeadline(rows.map((row) => row.request)) : requestHeadline(shown);
  }

  const requestFrame = $derived({
    texts: texts.access,
    headline: request ? headlineOf(request) : call && texts.access.unanswered,
    options: [...new Map([...calls, ...(chosen ? [chosen] : [])].map((each) => [keyOf(each), each.label.slice(0, LABEL_MAX)]))],
    chosen: chosen && keyOf(chosen),
    onChoose(key: string) {
      chosen = calls.find((each) => keyOf(each) === key);
      chosenView = 'request';
    },
  });
  const grantFrame = $derived({
    texts: texts.grant,
    headline: grant && grantHeadline(grant),
    options: [...new Set([...ownObjects(objects?.bindings ?? []).slice(0, BINDINGS_MAX), ...(named ? [named] : [])])].map(
      (each) => [rbacKey(each), `${kindOf(each, 'RoleBinding')} ${rbacKey(each).replace(/^\//, '')}`] as const,
    ),
    chosen: named && rbacKey(named),
    missing: objects && !named ? router.scene.binding : undefined,
    onChoose: (binding: string) => (binding ? router.showScene({ show: 'access', binding }) : showView('permissions')),
  });
</script>

<SceneFrame {...view === 'request' ? requestFrame : grantFrame}>
  {#snippet controls()}
    <ToggleGroup
      label={texts.access.views.label}
      items={VIEWS}
      labelOf={(each) => texts.access.views[each]}
      chosen={view}
      onChoose={showView}
    />
  {/snippet}
  {#if explained}
    {const [namespace, name = ''] = $derived(explained.split('/'))}
    <WhyLine subject={namespace ? { kind: 'RoleBinding', name, namespace } : { kind: 'ClusterRoleBinding', name }} />
  {/if}
  {#if view === 'permissions'}
    {#if !awaitsPrediction(learning) && !layout.isShort}<p class="soft">
        <KindChip kind="kube-apiserver">{shortName('kube-apiserver')}</KindChip>
        {texts.grant.enforces}
      </p>{/if}
    {#if objects}<GrantPicture {grant} hasVerdict={!withholdsDiagnoses(learning)} />{:else}<p class="soft">{texts.grant.loading}</p>{/if}
  {:else if request}
    <RequestStages {request} isRemote={call?.client !== ''}>
      {#if rows.length > 0}<RequestRows {rows} shown={request} onChoose={(each) => (chosen = each === latest ? undefined : each)} />{/if}
    </RequestStages>
  {:else}
    <p class="soft">
      {#if call}<code>{call.label}</code>{:else}{texts.access.none}{/if}
    </p>
    {#if !call}<StartingFacts />{/if}
  {/if}
</SceneFrame>
