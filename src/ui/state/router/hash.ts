/** Converts between a route and the URL's fragment, such as `#map/machine/worker-1/kubelet` or `#map?scene=node&node=worker-1`. */
import { FIRST_ROUTE, STAGES, type Front, type Route, type Selection, SCENE_NAMES } from './route.ts';
import { GUIDES_TOPIC, OPEN_GUIDE_TOPIC } from './topics.ts';

/** Matches the `?` that starts the fragment's options. Any other question mark belongs to a search or to the Browser panel's address. */
const OPTIONS = /\?(?=(?:scene|replay|panel|guide|front)=)/;
const SUBJECTS = ['node', 'pod', 'service', 'workload', 'binding'] as const;

const join = (...parts: readonly string[]): string => parts.map(encodeURIComponent).join('/');
/** Stands for no namespace or all namespaces. It isn't a valid namespace name. */
const NONE = '_';

function selectionParts(selection: Selection | undefined): readonly string[] {
  switch (selection?.kind) {
    case undefined:
      return [];
    case 'machine':
      return ['machine', selection.machine];
    case 'component':
      return ['machine', selection.machine, selection.component];
    case 'link':
      return ['link', selection.machine, selection.other];
    case 'container':
      return ['container', selection.machine, ...selection.pod.split('/'), selection.container];
    case 'pod':
      return ['pod', ...selection.key.split('/')];
  }
}

function selectionFrom([kind, ...rest]: readonly string[]): Selection | undefined {
  const [first, second, pod, container] = rest;
  if (kind === 'machine' && first && second) return { kind: 'component', machine: first, component: second };
  if (kind === 'machine' && first) return { kind: 'machine', machine: first };
  if (kind === 'link' && first && second) return { kind: 'link', machine: first, other: second };
  if (kind === 'container' && first && second && pod && container) return { kind, machine: first, pod: `${second}/${pod}`, container };
  if (kind === 'pod' && first && second) return { kind: 'pod', key: `${first}/${second}` };
  return undefined;
}

function pageParts({ stage, topic, dashboard, etcdKey }: Route): readonly string[] {
  if (stage === 'dashboard') return [dashboard.plural, dashboard.namespace || NONE, dashboard.name].filter(Boolean);
  if (stage === 'etcd' && etcdKey !== undefined) return ['key', ...etcdKey.split('/')];
  return topic ? topic.split('/') : [];
}

function panelParts({ panel, selection, browsing }: Route): readonly string[] {
  if (panel === 'selected' && selection) return selectionParts(selection);
  return panel === 'browser' && browsing ? [panel, browsing] : panel ? [panel] : [];
}

/**
 * Builds a route's fragment. An open panel follows the view's name, as in `#map/faults`. If the path already names a page within the view,
 * the panel becomes an option instead, as in `#dashboard/pods/_?panel=faults`.
 */
export function hashOf(route: Route, front?: Front): string {
  const { stage, scene, replay } = route;
  const [page, panel] = [pageParts(route), panelParts(route)];
  const hasPage = page.length > 0 || stage === 'handbook';
  const options = Object.entries({
    ...(stage === 'map' &&
      scene.show !== 'cluster' && {
        scene: scene.show,
        node: scene.node,
        pod: scene.pod,
        service: scene.service,
        workload: scene.workload,
        binding: scene.binding,
      }),
    ...(stage === 'map' && { replay: replay?.of, trace: replay?.traceId }),
    panel: hasPage ? panel.join('/') : undefined,
    guide: route.guide,
    front,
  }).flatMap(([name, value]) => (value ? [`${name}=${encodeURIComponent(value)}`] : []));
  return `#${join(stage, ...(hasPage ? page : panel))}${options.length > 0 ? `?${options.join('&')}` : ''}`;
}

function decodePath(path: string): string[] {
  try {
    return path.split('/').map(decodeURIComponent);
  } catch (error) {
    if (error instanceof URIError) return [];
    throw error;
  }
}

function panelFrom(parts: readonly string[], panels: readonly { readonly name: string }[]): Partial<Route> {
  const selection = selectionFrom(parts);
  const panel = selection ? 'selected' : panels.find(({ name }) => name === parts[0])?.name;
  return { panel, selection, ...(panel === 'browser' && { browsing: parts.slice(1).join('/') }) };
}

function sceneFrom(options: URLSearchParams): Partial<Route> {
  const of = (['election', 'request', 'beats', 'election-steps'] as const).find((name) => name === options.get('replay'));
  const show = SCENE_NAMES.find((name) => name === options.get('scene') && of !== 'beats' && of !== 'election-steps') ?? 'cluster';
  const subjects = [...options].filter(([name]) => SUBJECTS.some((subject) => subject === name));
  const scene = { show, ...Object.fromEntries(subjects) };
  if (of === 'election-steps') return { scene, replay: { of } };
  const traceId = options.get('trace');
  return { scene, replay: of && { of, ...(traceId && { traceId }) } };
}

/** Returns undefined if the fragment names no view. The fields of other stages come from `previous`. `#help` means the handbook's guides. */
export function parseHash(
  hash: string,
  panels: readonly { readonly name: string }[],
  previous = FIRST_ROUTE,
): { readonly route: Route; readonly front: Front } | undefined {
  const [path = '', query] = hash.replace(/^#/, '').split(OPTIONS);
  const options = new URLSearchParams(query);
  const [first, ...rest] = decodePath(path);
  const isHelp = first === 'help';
  const stage = isHelp ? 'handbook' : STAGES.find((each) => each === first);
  if (!stage) return undefined;
  const hasPage = first === 'dashboard' || first === 'handbook' || !panelFrom(rest, panels).panel;
  const [plural, namespace = NONE, name = ''] = rest;
  const route: Route = {
    ...previous,
    stage,
    replay: undefined,
    guide: options.get('guide') ?? '',
    topic: hasPage && ['learn', 'practice', 'handbook', 'drill'].includes(stage) ? rest.join('/') : '',
    ...panelFrom(hasPage ? (options.get('panel')?.split('/') ?? []) : rest, panels),
    ...(isHelp && { topic: options.get('guide') ? OPEN_GUIDE_TOPIC : GUIDES_TOPIC }),
    ...(stage === 'map' && sceneFrom(options)),
    ...(stage === 'etcd' && { etcdKey: rest[0] === 'key' ? rest.slice(1).join('/') : undefined }),
    ...(stage === 'dashboard' && { dashboard: { plural: plural || 'pods', namespace: namespace === NONE ? '' : namespace, name } }),
  };
  return { route, front: (['editor', 'terminal', 'view'] as const).find((each) => each === options.get('front')) };
}
