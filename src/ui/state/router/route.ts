/** What the reader looks at as the part of the address behind `#`, and back: so that Back goes through views first, and a link leads to one. Pure. */
import { STAGES, type DashboardRoute, type Panel, type Selection, type Stage } from '../page-view.svelte.ts';

/** What an address names. */
export interface Route {
  readonly stage: Stage;
  readonly panel: Panel;
  readonly selection: Selection | undefined;
  readonly dashboard: DashboardRoute;
  readonly topic?: string;
  readonly browsing?: string;
  readonly etcdKey?: string | undefined;
}

const join = (...parts: readonly string[]): string => parts.map(encodeURIComponent).join('/');
/** Objects that have no namespace, and all namespaces, have a word that no namespace can have. */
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

const placeOf = ({ plural, namespace, name }: DashboardRoute): readonly string[] => [
  'dashboard',
  plural,
  namespace || NONE,
  ...(name === '' ? [] : [name]),
];

/** `#map`, `#map/machine/worker-1/kubelet`, `#map/faults`, `#dashboard/deployments/default/web`. */
export function addressOf({ stage, panel, selection, dashboard, etcdKey, browsing, topic }: Route): string {
  if (topic) return `#${join(stage, ...topic.split('/'))}`;
  if (stage === 'etcd' && etcdKey !== undefined && panel === 'selected' && !selection)
    return `#${join('etcd', 'key', ...etcdKey.split('/'))}`;
  if (stage === 'dashboard') return `#${join(...placeOf(dashboard))}`;
  if (panel === 'browser' && browsing) return `#${join(stage, panel, browsing)}`;
  return `#${join(stage, ...(panel === 'selected' ? selectionParts(selection) : [panel]))}`;
}

/** Undefined where the address names no view of this page. */
export function parseRoute(hash: string, panels: readonly { readonly name: Panel }[]): Route | undefined {
  let parts: string[];
  try {
    parts = hash.replace(/^#/, '').split('/').map(decodeURIComponent);
  } catch (error) {
    if (error instanceof URIError) return undefined;
    throw error;
  }
  const stage = STAGES.find((each) => each === parts[0]);
  if (!stage) return undefined;
  if (stage === 'dashboard') {
    const [, plural = 'pods', namespace = NONE, name = ''] = parts;
    return { stage, panel: 'selected', selection: undefined, dashboard: { plural, namespace: namespace === NONE ? '' : namespace, name } };
  }
  const rest = parts.slice(1);
  const namesPanel = panels.some(({ name }) => name === rest[0]) || selectionFrom(rest) !== undefined;
  const topic = stage === 'handbook' || (['learn', 'practice'].includes(stage) && !namesPanel) ? rest.splice(0).join('/') : '';
  const panel = panels.find(({ name }) => name === rest[0])?.name ?? 'selected';
  const selection = panel === 'selected' ? selectionFrom(rest) : undefined;
  const etcdKey = stage === 'etcd' && rest[0] === 'key' ? rest.slice(1).join('/') : undefined;
  return {
    stage,
    panel,
    selection,
    etcdKey,
    ...(topic && { topic }),
    ...(panel === 'browser' && { browsing: rest.slice(1).join('/') }),
    dashboard: { plural: 'pods', namespace: '', name: '' },
  };
}
