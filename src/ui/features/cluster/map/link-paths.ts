/** Computes SVG paths between measured boxes for the connections in a kubeadm cluster. */
import { acrossTo, aroundTo, withoutTrunk, betweenMembers, bottom, downTo, lineAbove, right, type Box, type Shape } from './link-shapes.ts';

/** A link of the map from machine `a` to machine `b`. */
export interface LinkPath extends Shape {
  readonly key: string;
  readonly a: string;
  readonly b: string;
  /** A `request` link goes to an API server or to etcd. A `raft` link connects etcd members. */
  readonly kind: 'request' | 'raft';
  /** The end that sends messages; the other replies. */
  readonly sender: string;
  /** Whether this is one of the etcd leader's Raft links. */
  readonly isLed: boolean;
  /** Whether either machine is down. */
  readonly isDead: boolean;
  /** The fault's label, or empty for a healthy link. */
  readonly fault: string;
  readonly isCut: boolean;
}

/** `boxes` is keyed by machine name, by `etcd/<machine>` for etcd cards, and by `/endpoint` for the load balancer's tile. */
interface LinkInput {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly loadBalancer: string | undefined;
  /** Without a load balancer, the workstation connects to this machine. */
  readonly server?: string | undefined;
  readonly workstation: string;
  readonly controlPlanes: readonly string[];
  readonly workers: readonly string[];
  /** Machines with an etcd member, in the order of the map. */
  readonly members: readonly string[];
  /** External etcd hosts. Every API server connects to all of them. */
  readonly stores: readonly string[];
  readonly leader: string | undefined;
  /** The distance between the rightmost card and the vertical line to the workers. */
  readonly marginPx: number;
  isUp(machine: string): boolean;
  faultOf(a: string, b: string): { readonly label: string; readonly isCut: boolean } | undefined;
}

const boxesOf = (boxes: ReadonlyMap<string, Box>, names: readonly string[]): Box[] => names.flatMap((name) => boxes.get(name) ?? []);
const lowest = (rows: readonly Box[]): number => Math.max(...rows.map(bottom));
const middle = ({ x, width }: Box): number => x + width / 2;
/** Whether a box is the leftmost in its row. The horizontal line above a row ends at its outermost boxes. */
const isLeftmost = (box: Box, row: readonly Box[]): boolean => row.every((each) => middle(each) >= middle(box));
const isRightmost = (box: Box, row: readonly Box[]): boolean => row.every((each) => middle(each) <= middle(box));

/** The x coordinate of the vertical line from the load balancer to the workers. */
export const edgeOf = ({ boxes, marginPx }: Pick<LinkInput, 'boxes' | 'marginPx'>): number =>
  Math.max(...[...boxes.values()].map(right)) + marginPx;

/** Returns an etcd member's box. If its card isn't drawn, the position is inferred from another machine. */
function memberBox({ boxes, members }: LinkInput, name: string): Box | undefined {
  const own = boxes.get(`etcd/${name}`);
  const other = members.find((each) => boxes.has(`etcd/${each}`)) ?? '';
  const [machine, beside, its] = [boxes.get(name), boxes.get(other), boxes.get(`etcd/${other}`)];
  return own ?? (machine && beside && its && { ...its, x: its.x - beside.x + machine.x });
}

type AddLink = (
  key: string,
  a: string,
  b: string,
  ends: readonly [Box | undefined, Box | undefined],
  draw: (from: Box, to: Box) => Shape,
) => void;

/** Without a load balancer, the workstation and the worker nodes connect to one API server. */
function addDirectLinks(input: LinkInput, add: AddLink): void {
  const { boxes, workstation, controlPlanes, server = controlPlanes[0] } = input;
  if (server === undefined) return;
  if (input.server)
    add('workstation', workstation, server, [boxes.get(workstation), boxes.get(server)], (from, to) =>
      withoutTrunk(downTo(from, to, lineAbove(bottom(from), [to], 0.5), true)),
    );
  const workers = boxesOf(boxes, input.workers);
  const busY = lineAbove(lowest(boxesOf(boxes, [...controlPlanes, ...input.stores])), workers, 0.6);
  for (const name of input.workers)
    add(`worker/${name}`, server, name, [boxes.get(server), boxes.get(name)], (from, to) =>
      input.stores.length > 0 ? aroundTo(from, to, edgeOf(input), busY, isLeftmost(to, workers)) : downTo(from, to, busY, false),
    );
}

/** Returns all links whose two ends have been measured. */
export function linkPaths(input: LinkInput): LinkPath[] {
  const { boxes, isUp, faultOf, leader } = input;
  const lines: LinkPath[] = [];
  const add: AddLink = (key, a, b, ends, draw) => {
    const [from, to] = ends;
    if (!from || !to) return;
    const fault = faultOf(a, b);
    const kind = key.startsWith('peer/') ? 'raft' : 'request';
    const isLed = kind === 'raft' && (a === leader || b === leader);
    const state = { isDead: !isUp(a) || !isUp(b), fault: fault?.label ?? '', isCut: fault?.isCut ?? false };
    const sender = key.startsWith('worker/') || (isLed && b === leader) ? b : a;
    lines.push({ key, a, b, sender, kind, isLed, ...draw(from, to), ...state });
  };
  const balancer = boxes.get('/endpoint');
  const planes = boxesOf(boxes, input.controlPlanes);
  const stores = boxesOf(boxes, input.stores);
  const workers = boxesOf(boxes, input.workers);
  if (input.loadBalancer === undefined) addDirectLinks(input, add);
  else if (balancer) {
    const workstationBox = boxes.get(input.workstation);
    add('workstation', input.workstation, input.loadBalancer, [workstationBox, balancer], acrossTo);
    const fanY = planes.length > 0 ? lineAbove(bottom(balancer), planes, 0.5) : 0;
    for (const name of input.controlPlanes)
      add(`backend/${name}`, input.loadBalancer, name, [balancer, boxes.get(name)], (from, to) =>
        downTo(from, to, fanY, isLeftmost(to, planes) || isRightmost(to, planes)),
      );
    const edgeX = edgeOf(input);
    const above = Math.max(bottom(balancer), ...[...planes, ...stores].map(bottom));
    const busY = workers.length > 0 ? lineAbove(above, workers, 0.6) : 0;
    for (const name of input.workers)
      add(`worker/${name}`, input.loadBalancer, name, [balancer, boxes.get(name)], (from, to) =>
        aroundTo(from, to, edgeX, busY, isLeftmost(to, workers)),
      );
  }
  if (planes.length > 0 && stores.length > 0) {
    const storeY = lineAbove(lowest(planes), stores, 0.5);
    for (const plane of input.controlPlanes)
      for (const store of input.stores)
        add(`store/${plane}/${store}`, plane, store, [boxes.get(plane), boxes.get(store)], (from, to) =>
          withoutTrunk(downTo(from, to, storeY, false)),
        );
  }
  const cards = new Map(input.members.map((name) => [name, memberBox(input, name)] as const));
  const belowY = input.members.length > 0 ? lowest(boxesOf(boxes, input.members)) + 8 : 0;
  // A link between members that aren't neighbors detours below the row. It turns down in the middle of the gap between two cards.
  const [first, second] = cards.values();
  const asidePx = first && second ? Math.round((second.x - right(first)) / 2) : 0;
  // If the members' row wraps, there's no room for the Raft links.
  if (new Set(boxesOf(boxes, input.members).map(({ y }) => y)).size > 1) return lines;
  input.members.forEach((name, at) => {
    input.members.slice(at + 1).forEach((other, between) => {
      const isNext = between === 0;
      // The members form a full mesh, but only the leader's links, links between neighbors and faulty links are drawn.
      if (!isNext && name !== leader && other !== leader && !faultOf(name, other)) return;
      add(`peer/${name}/${other}`, name, other, [cards.get(name), cards.get(other)], (a, b) =>
        betweenMembers(a, b, isNext, belowY, asidePx),
      );
    });
  });
  return lines;
}
