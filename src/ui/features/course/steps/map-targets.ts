/** Resolves the targets of a lesson's links: items on the map (`etcd`, `worker-1`, `worker-1/kubelet`) and views (`view/dashboard`). */
import type { Views } from '../../../state/context.ts';
import { keyOf } from '../../../model/objects.ts';
import { STAGES, type Selection } from '../../../state/router/route.ts';

/** A machine or component on the map. */
export interface MapTarget {
  readonly isMachine: boolean;
  readonly machine: string;
  readonly components: readonly string[];
}

/** Returns the map item that contains an element. */
export function mapTargetAt(element: EventTarget | null): MapTarget | undefined {
  const data = element instanceof Element ? element.closest<HTMLElement>('[data-thing]')?.dataset : undefined;
  return data && { isMachine: data.thing === 'machine', machine: data.machine ?? '', components: data.component?.split(' ') ?? [] };
}

/** Whether a link's name matches a machine. A name without a number, such as `worker`, matches all of them. */
const namesMachine = (name: string, machine: string): boolean => name === machine || name === machine.replace(/-\d+$/, '');

/** Whether a link's target matches a map item. */
export function matchesTarget(target: string, mapTarget: MapTarget | undefined): boolean {
  if (!mapTarget) return false;
  const [first = '', component] = target.split('/');
  if (component) return namesMachine(first, mapTarget.machine) && mapTarget.components.includes(component);
  return mapTarget.components.includes(first) || (mapTarget.isMachine && namesMachine(first, mapTarget.machine));
}

/** Highlights the map items that match a target, and returns a function that removes the highlight. */
export function highlightTarget(target: string): () => void {
  const meant = (name: string): Element[] =>
    [...document.querySelectorAll('[data-thing]')].filter((each) => matchesTarget(name, mapTargetAt(each)));
  const exact = meant(target);
  // A small map omits node agents, so their machine is highlighted instead.
  const lit = exact.length > 0 ? exact : meant(target.split('/')[0]!);
  for (const element of lit) element.setAttribute('data-lit', '');
  return () => lit.forEach((element) => element.removeAttribute('data-lit'));
}

function selectionOf(target: string, { lab }: Views): Selection | undefined {
  if (lab.machines.has(target)) return { kind: 'machine', machine: target };
  const [first = '', second] = target.split('/');
  const component = second ?? first;
  const isThere = (machine = ''): boolean => second === undefined || namesMachine(first, machine);
  const hosts = [...lab.machines.values()].filter(
    ({ name, components }) => isThere(name) && components.some((each) => each.name === component),
  );
  const host = hosts.find(({ power }) => power === 'on') ?? hosts[0];
  if (host) return { kind: 'component', machine: host.name, component };
  const pod = [...lab.pods.items.values()].find(({ metadata, spec }) => metadata.name.startsWith(component) && isThere(spec.nodeName));
  if (pod) return { kind: 'pod', key: keyOf(pod) };
  const machine = [...lab.machines.keys()].find((name) => namesMachine(first, name));
  return machine === undefined ? undefined : { kind: 'machine', machine };
}

/** Follows a link: opens the view or panel that it names, or selects its machine, component or pod on the map. */
export function goTo(target: string, views: Views): void {
  const { router } = views;
  const stage = STAGES.find((name) => target === `view/${name}`);
  if (stage) return router.go(stage);
  router.go(router.home);
  const panel = views.panels.find(({ name }) => target === `view/${name}`);
  if (panel) return router.open(panel.name);
  const selection = selectionOf(target, views);
  if (selection) router.select(selection);
}

/** Whether a link's target is an existing view, panel or map item. */
export const leadsSomewhere = (target: string, views: Views): boolean =>
  [...STAGES, ...views.panels.map(({ name }) => name)].some((name) => target === `view/${name}`) ||
  selectionOf(target, views) !== undefined;
