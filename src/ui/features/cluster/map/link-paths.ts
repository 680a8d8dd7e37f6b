/** Computes SVG paths between measured boxes for the path to the API servers, and for the links to and between etcd's members. */
import { holdersOf, type ApiPath, type Entry } from '../../../model/api-path.ts';
import { across, alongRow, between, bottom, middleX, overBus, pathOf, reversed, right, type Box, type Shape } from './link-shapes.ts';

/** A link of the map from machine `a` to machine `b`. */
export interface LinkPath extends Pick<Shape, 'at' | 'roomPx'> {
  readonly key: string;
  readonly path: string;
  readonly a: string;
  readonly b: string;
  /** A `request` link goes to an API server or to etcd. A `raft` link connects etcd members. */
  readonly kind: 'request' | 'raft';
  /** The end that sends messages; the other replies. */
  readonly sender: string;
  /** Whether etcd's band says all about this link, so that it needs no line. */
  readonly isInBand: boolean;
  /** On a path that the learner built, a link carries the clients' requests (`active`) or doesn't (`spare`). Any other link is `plain`. */
  readonly use: 'plain' | 'active' | 'spare';
  /** Whether requests get no further: a backend fails its health check, or nothing responds at the address. */
  readonly isFailing: boolean;
  /** Whether either machine is down. */
  readonly isDead: boolean;
  /** The fault's label, or empty for a healthy link. */
  readonly fault: string;
  readonly isCut: boolean;
}

/**
 * `boxes` is keyed by machine name, by `etcd/<machine>` for etcd's tiles, and by `/quorum` for the seats. `/endpoint` is the endpoint's tile.
 * Without an endpoint, the clients' links meet at `/junction`.
 */
interface LinkInput {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly path: ApiPath;
  readonly workstation: string;
  /** The machines in each of the map's rows. */
  readonly balancers: readonly string[];
  readonly controlPlanes: readonly string[];
  readonly etcdHosts: readonly string[];
  readonly workers: readonly string[];
  readonly leader: string | undefined;
  /** How far etcd's band reaches beyond its tiles. */
  readonly bandPx: number;
  isUp(machine: string): boolean;
  faultOf(a: string, b: string): { readonly label: string; readonly isCut: boolean } | undefined;
}

/** The distance between a row and a link that runs along it. */
const ALONG_PX = { above: -6, below: 4 };

const boxesOf = (boxes: ReadonlyMap<string, Box>, names: readonly string[]): Box[] => names.flatMap((name) => boxes.get(name) ?? []);
const stateOf = ({ role }: Entry): Partial<LinkPath> => ({ use: role === 'holder' ? 'active' : 'spare' });
const markBelow = (box: Box): Pick<Shape, 'at'> => ({ at: { x: middleX(box), y: bottom(box) + 8 } });

class Router {
  readonly links: LinkPath[] = [];
  readonly #input: LinkInput;
  /** Whatever a link has to pass. */
  readonly #cards: readonly Box[];

  constructor(input: LinkInput) {
    const { boxes, workers, balancers, controlPlanes, etcdHosts } = input;
    this.#input = input;
    this.#cards = boxesOf(boxes, [...workers, ...balancers, ...controlPlanes, ...etcdHosts, '/quorum']);
  }

  /** Connects the workstation to the endpoint, and the endpoint to each machine that has its address or could take it over. */
  addEntries(endpoint: Box): void {
    const { boxes, workstation, path, balancers, isUp, faultOf } = this.#input;
    const holder = this.#holderFor(workstation);
    const station = boxes.get(workstation);
    const toEndpoint = station && across(station, endpoint);
    if (path.kind === 'lab') return this.#add('workstation', workstation, holder, toEndpoint);
    // A fault shows on the next link, which belongs to one machine.
    const state = { use: 'active', isFailing: holder === '', isDead: !isUp(workstation), fault: '', isCut: false } as const;
    if (path.server) this.#add('workstation', workstation, holder, toEndpoint, { ...state, ...(state.isFailing && markBelow(endpoint)) });
    for (const entry of path.entries.filter(({ role }) => role !== 'unused')) {
      const { machine } = entry;
      const card = boxes.get(machine);
      const isFailing = entry.role === 'holder' && entry.serves === 'nothing';
      // Requests do arrive at a load balancer that forwards nothing, so its mark is where they would leave.
      const isPassed = isFailing && balancers.includes(machine) && isUp(machine) && !faultOf(workstation, machine);
      const given = { ...stateOf(entry), isFailing, ...(isPassed && card && markBelow(card)) };
      this.#add(`entry/${machine}`, workstation, machine, this.#route(endpoint, card), given);
    }
  }

  /** Without an endpoint, the workstation connects to one API server, and the worker nodes join it on the way. */
  addDirect(junction: Box): void {
    const { boxes, workstation, path, controlPlanes } = this.#input;
    const [holder] = holdersOf(path);
    const station = boxes.get(workstation);
    const isStationUsed = holder && holder.machine !== workstation && path.server && controlPlanes.includes(holder.machine);
    if (isStationUsed && station) {
      const card = boxes.get(holder.machine);
      // The line turns down before the junction if it would otherwise have to come back.
      const turn = { ...junction, x: Math.max(right(station) + STUB_PX, Math.min(junction.x, middleX(card ?? junction))) };
      const down = this.#route(turn, card);
      const state = { use: 'active', isFailing: holder.serves === 'nothing' } as const;
      if (down) this.#add('workstation', workstation, holder.machine, down, { ...state, path: joined(across(station, turn), down) });
    }
    for (const name of this.#input.workers) {
      const reached = this.#holderFor(name);
      const server = controlPlanes.includes(reached) ? reached : (controlPlanes[0] ?? '');
      const down = this.#route(junction, boxes.get(server));
      const up = this.#route(junction, boxes.get(name));
      if (down && up) this.#add(`worker/${name}`, server, name, up, { path: joined(reversed(down), up) });
    }
  }

  addWorkers(endpoint: Box): void {
    const { boxes, workers } = this.#input;
    for (const name of workers) this.#add(`worker/${name}`, this.#holderFor(name), name, this.#route(endpoint, boxes.get(name)));
  }

  /** Connects each load balancer to its backends. On a control plane node, only the holder's are drawn, because three sets don't fit. */
  addBackends(): void {
    const { boxes, path, controlPlanes, balancers } = this.#input;
    for (const entry of path.entries.filter(({ machine, role }) => role === 'holder' || balancers.includes(machine))) {
      const { machine } = entry;
      const isLab = path.kind === 'lab' && entry.role === 'holder';
      const from = boxes.get(isLab ? '/endpoint' : machine);
      for (const { machine: server, isHealthy } of entry.backends) {
        if (server === machine || !controlPlanes.includes(server)) continue;
        const state = { ...(!isLab && stateOf(entry)), isFailing: !isHealthy };
        this.#add(`backend/${machine}/${server}`, machine, server, this.#route(from, boxes.get(server), ALONG_PX.above), state);
      }
    }
  }

  /**
   * Connects each API server to the etcd members on other machines that it uses. If it uses all of an external cluster, its healthy links share a
   * line, which reaches the hosts that are next to it.
   */
  addStores(): void {
    const { boxes, path, controlPlanes, etcdHosts, bandPx, faultOf } = this.#input;
    const members = etcdHosts.filter((name) => path.members.includes(name));
    const planesEnd = Math.max(...boxesOf(boxes, controlPlanes).map(bottom));
    const nearest = boxesOf(boxes, etcdHosts)[0];
    for (const [plane, stores] of Object.entries(path.stores)) {
      const card = boxes.get(plane);
      const usesAll = members.length > 1 && members.every((name) => stores.includes(name));
      for (const store of stores.filter((name) => controlPlanes.includes(name) || etcdHosts.includes(name))) {
        const host = boxes.get(store);
        const isShared = usesAll && etcdHosts.includes(store) && !faultOf(plane, store);
        let shape = this.#route(card, host, ALONG_PX.below);
        if (isShared && card && host && nearest) {
          const end = host.y === nearest.y ? host : nearest;
          shape = bottom(card) === planesEnd ? overBus(card, end, (planesEnd + end.y - bandPx) / 2) : this.#route(card, end);
        }
        this.#add(`store/${plane}/${store}`, plane, store, shape);
      }
    }
  }

  /** The members form a full mesh. The band stands for it, so a link needs a line only if it differs from what the band's breaks imply. */
  addPeers(): void {
    const { boxes, path, faultOf, leader } = this.#input;
    const drawn = path.members.flatMap((name) => (boxes.has(`etcd/${name}`) ? { name, tile: boxes.get(`etcd/${name}`)! } : []));
    drawn.forEach(({ name, tile }, first) => {
      const later = drawn.slice(first + 1).filter((other) => Math.abs(other.tile.y - tile.y) < tile.height && other.tile.x > tile.x);
      // The band can't show a fault between the lines of a wrapped row, so each end gets a stub with a mark.
      const far = drawn.filter((other) => Math.abs(other.tile.y - tile.y) >= tile.height && faultOf(name, other.name));
      const stub = { x: right(tile) - STUB_PX, y: bottom(tile) + STUB_PX / 2 };
      for (const other of far) {
        const shape = { points: [{ x: stub.x, y: bottom(tile) }, stub], at: stub, roomPx: 0 };
        this.#add(`peer/${name}/${other.name}`, name, other.name, shape, { kind: 'raft' });
      }
      let isBroken = false;
      later.forEach((other, skipped) => {
        const fault = faultOf(name, other.name);
        isBroken ||= faultOf(later[skipped - 1]?.name ?? name, other.name)?.isCut === true;
        const isInBand = fault ? fault.isCut && isBroken : !isBroken;
        const isFar = skipped > 0;
        if (isFar && isInBand && name !== leader && other.name !== leader) return;
        // A label goes in the first gap. Only the band's break itself gets one, and not each link that crosses it.
        const gap = across(tile, this.#tileAfter(tile));
        const below = { ...alongRow(tile, other.tile, ALONG_PX.below - 1), roomPx: 0, at: { x: gap.at.x, y: bottom(tile) + 3 } };
        const shape = isFar && !isInBand ? below : { ...gap, points: across(tile, other.tile).points };
        const given = { kind: 'raft', sender: other.name === leader ? other.name : name, isInBand } as const;
        this.#add(`peer/${name}/${other.name}`, name, other.name, shape, isFar && isInBand ? { ...given, fault: '' } : given);
      });
    });
  }

  /** The next etcd tile on the right, which may be that of a former member. */
  #tileAfter(tile: Box): Box {
    const tiles = [...this.#input.boxes].flatMap(([name, box]) => (name.startsWith('etcd/') ? box : []));
    return tiles.filter(({ x, y }) => Math.abs(y - tile.y) < tile.height && x > tile.x).sort((a, b) => a.x - b.x)[0]!;
  }

  /** The holder that a client reaches. In a split brain, that's one on its own side. */
  #holderFor(client: string): string {
    const { path, isUp, faultOf } = this.#input;
    const names = holdersOf(path).map(({ machine }) => machine);
    return names.find((name) => isUp(name) && !faultOf(client, name)?.isCut) ?? names[0] ?? '';
  }

  /** `alongPx` says where the link runs if both boxes are in the same line. */
  #route(from: Box | undefined, to: Box | undefined, alongPx = 0): Shape | undefined {
    if (!from || !to) return undefined;
    return from.y === to.y ? alongRow(from, to, alongPx) : between(from, to, this.#cards);
  }

  #add(key: string, a: string, b: string, shape: Shape | undefined, given?: Partial<LinkPath>): void {
    if (!shape) return;
    const { isUp, faultOf } = this.#input;
    const fault = faultOf(a, b);
    const { at, roomPx = Infinity } = shape;
    const state = { isDead: !isUp(a) || !isUp(b), fault: fault?.label ?? '', isCut: fault?.isCut ?? false, isFailing: false };
    const sender = key.startsWith('worker/') ? b : a;
    this.links.push({
      key,
      a,
      b,
      sender,
      kind: 'request',
      isInBand: false,
      use: 'plain',
      path: pathOf(shape),
      at,
      roomPx,
      ...state,
      ...given,
    });
  }
}

/** One path through two shapes, the second of which begins where the first ends. */
const joined = (first: Shape, second: Shape): string => `${pathOf(first)}L${pathOf(second).slice(1)}`;

/** Returns all links whose two ends have been measured. */
export function linkPaths(input: LinkInput): LinkPath[] {
  const router = new Router(input);
  const junction = input.path.kind === 'direct' ? input.boxes.get('/junction') : undefined;
  const endpoint = input.path.kind === 'direct' ? undefined : input.boxes.get('/endpoint');
  if (junction) router.addDirect(junction);
  if (endpoint) router.addEntries(endpoint);
  router.addBackends();
  if (endpoint) router.addWorkers(endpoint);
  router.addStores();
  router.addPeers();
  return router.links;
}
const STUB_PX = 10;
