import { describe, expect, test } from 'vitest';
import { linkPaths } from '../../../../../../src/ui/features/cluster/map/link-paths.ts';
import { grown, union, type Box } from '../../../../../../src/ui/features/cluster/map/link-shapes.ts';
import { mapRows } from '../../../../../../src/ui/features/cluster/map/row-needs.ts';
import { pointsAlong } from '../../../../../../src/ui/features/cluster/map/path-points.ts';
import { apiPath, type ApiPath } from '../../../../../../src/ui/model/api-path.ts';
import { LAYOUTS } from '../../../model/path-fixtures.ts';

const backends = ['cp-1', 'cp-2'].map((machine) => ({ machine, isHealthy: true }));
const path: ApiPath = {
  ...apiPath([]),
  kind: 'lab',
  entries: [{ machine: 'lb', role: 'holder', serves: 'backends', backends }],
  members: ['cp-1', 'cp-2'],
};
const box = (x: number, y: number): Box => ({ x, y, width: 100, height: 40 });
const input = {
  boxes: new Map([
    ['ws', box(0, 0)],
    ['/endpoint', box(200, 0)],
    ['cp-1', box(100, 100)],
    ['cp-2', box(300, 100)],
    ['etcd/cp-1', box(100, 110)],
    ['etcd/cp-2', box(300, 110)],
    ['worker-1', box(200, 300)],
  ]),
  path,
  balancers: [],
  workstation: 'ws',
  controlPlanes: ['cp-1', 'cp-2'],
  workers: ['worker-1'],
  etcdHosts: [],
  leader: 'cp-2',
  bandPx: 4,
  isUp: () => true,
  faultOf: () => undefined,
};

describe('the links of the map', () => {
  test('run from the load balancer to each API server and to each worker, and from member to member', () => {
    expect(linkPaths(input).map(({ key }) => key)).toEqual([
      'workstation',
      'backend/lb/cp-1',
      'backend/lb/cp-2',
      'worker/worker-1',
      'peer/cp-1/cp-2',
    ]);
  });

  test('begin and end at the boxes', () => {
    const paths = new Map(linkPaths(input).map(({ key, path }) => [key, path]));
    const ends = (key: string): string =>
      pointsAlong(paths.get(key)!, 1)
        .map(({ x, y }) => `${Math.floor(x)},${Math.floor(y)}`)
        .join(' ');
    expect(['workstation', 'backend/lb/cp-1', 'backend/lb/cp-2', 'worker/worker-1', 'peer/cp-1/cp-2'].map(ends)).toEqual([
      '100,20 200,20',
      '235,40 150,100',
      '265,40 350,100',
      '250,40 250,300',
      '200,130 300,130',
    ]);
  });

  test('of Raft run from the leader, past those between', () => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(500, 110)] as const]);
    const peers = (leader: string): string[] =>
      linkPaths({ ...input, boxes, path: { ...path, members }, leader }).flatMap(({ key, kind, sender }) =>
        kind === 'raft' ? `${key} from ${sender}` : [],
      );
    expect(peers('cp-3')).toEqual(['peer/cp-1/cp-2 from cp-1', 'peer/cp-1/cp-3 from cp-3', 'peer/cp-2/cp-3 from cp-3']);
    expect(peers('cp-2')).toEqual(['peer/cp-1/cp-2 from cp-2', 'peer/cp-2/cp-3 from cp-2']);
  });

  test.each([
    ['no cut', [], []],
    ['an isolated member', ['cp-1 cp-2', 'cp-1 cp-3'], []],
    ['a healthy link that crosses a break', ['cp-1 cp-2'], ['peer/cp-1/cp-3']],
    ['a cut that skips a member', ['cp-1 cp-3'], ['peer/cp-1/cp-3']],
  ])('of Raft get a line only where the band would mislead: %s', (_, cuts: string[], lines) => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(500, 110)] as const]);
    const faultOf = (a: string, b: string) => (cuts.includes(`${a} ${b}`) ? { label: 'cut', isCut: true } : undefined);
    const links = linkPaths({ ...input, boxes, path: { ...path, members }, faultOf });
    expect(links.filter(({ kind, isInBand }) => kind === 'raft' && !isInBand).map(({ key }) => key)).toEqual(lines);
  });

  test('lead from every API server to every host of etcd, where it has its own', () => {
    const boxes = new Map([...input.boxes, ['etcd-1', box(100, 200)] as const, ['etcd-2', box(300, 200)] as const]);
    const etcdHosts = ['etcd-1', 'etcd-2'];
    const external = { ...path, members: [], stores: { 'cp-1': etcdHosts, 'cp-2': etcdHosts } };
    const stores = linkPaths({ ...input, boxes, path: external, etcdHosts }).filter(({ key }) => key.startsWith('store/'));
    expect(stores.map(({ a, b }) => `${a} ${b}`)).toEqual(['cp-1 etcd-1', 'cp-1 etcd-2', 'cp-2 etcd-1', 'cp-2 etcd-2']);
  });

  test('are drawn as dead where one end is not there to talk', () => {
    const dead = linkPaths({ ...input, isUp: (name) => name !== 'cp-2' }).filter(({ isDead }) => isDead);
    expect(dead.map(({ key }) => key)).toEqual(['backend/lb/cp-2', 'peer/cp-1/cp-2']);
  });

  test('mark a fault at both members if they are on different lines', () => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(100, 400)] as const]);
    const faultOf = (a: string, b: string) => ([a, b].toSorted().join() === 'cp-1,cp-3' ? { label: 'cut', isCut: true } : undefined);
    const faulty = linkPaths({ ...input, boxes, path: { ...path, members }, faultOf }).filter(({ isCut }) => isCut);
    expect(faulty.map(({ key }) => key)).toEqual(['peer/cp-1/cp-3', 'peer/cp-3/cp-1']);
  });

  test('say what is wrong with them, also between followers that do not stand side by side', () => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(500, 110)] as const]);
    const cut = (a: string, b: string) => (`${a} ${b}` === 'cp-1 cp-3' ? { label: 'cut', isCut: true } : undefined);
    expect(linkPaths({ ...input, boxes, path: { ...path, members }, faultOf: cut }).filter(({ fault }) => fault !== '')).toMatchObject([
      { key: 'peer/cp-1/cp-3', a: 'cp-1', b: 'cp-3', fault: 'cut', isCut: true },
    ]);
    expect(linkPaths({ ...input, boxes, path: { ...path, members } }).some(({ key }) => key === 'peer/cp-1/cp-3')).toBe(false);
  });

  test('know who asks: a worker the load balancer, the leader its follower', () => {
    expect(linkPaths(input).map(({ sender }) => sender)).toEqual(['ws', 'lb', 'lb', 'worker-1', 'cp-2']);
  });

  test('are left out until both ends have been measured', () => {
    expect(linkPaths({ ...input, boxes: new Map([['/endpoint', box(0, 0)]]) })).toEqual([]);
  });
});

describe('the links of a cluster that the learner built', () => {
  /** Lays the machines out in the map's rows, 100 pixels apart. */
  function drawn(layout: keyof typeof LAYOUTS) {
    const machines = LAYOUTS[layout];
    const own = apiPath(machines);
    const rows = mapRows(machines, own);
    const named = (role: string): string[] => rows.find((row) => row.role === role)?.machines.map(({ name }) => name) ?? [];
    const cards = rows.flatMap((row, line) =>
      row.machines.map(({ name }, at) => [name, box(400 + 200 * at - 100 * (row.machines.length - 1), 100 + 100 * line)] as const),
    );
    const hub: [string, Box] = own.kind === 'direct' ? ['/junction', { x: 449, y: 20, width: 2, height: 1 }] : ['/endpoint', box(400, 0)];
    const boxes = new Map([['workstation', box(0, 0)], hub, ...cards]);
    const links = linkPaths({
      ...input,
      boxes,
      path: own,
      workstation: 'workstation',
      balancers: named('load-balancer'),
      controlPlanes: named('control-plane'),
      etcdHosts: named('etcd'),
      workers: named('worker'),
      isUp: (name) => machines.some((each) => each.name === name && each.power === 'on'),
    });
    return { links, boxes };
  }
  const summary = (layout: keyof typeof LAYOUTS, use: string): string =>
    drawn(layout)
      .links.filter((link) => link.use === use)
      .map(({ key, isFailing, isDead }) => `${key.replace('backend/', '')}${isFailing ? '!' : ''}${isDead ? '?' : ''}`)
      .join(' ');

  test.each([
    ['direct', 'workstation', 'lb-1/cp-1 lb-1/cp-2 lb-1/cp-3'],
    ['single', 'workstation entry/lb-1 lb-1/cp-1! lb-1/cp-2', ''],
    ['pair', 'workstation entry/lb-1 lb-1/cp-1 lb-1/cp-2 lb-1/cp-3', 'entry/lb-2 lb-2/cp-1 lb-2/cp-2 lb-2/cp-3'],
    ['failedOver', 'workstation entry/lb-2 lb-2/cp-1 lb-2/cp-2 lb-2/cp-3', 'entry/lb-1?'],
    ['stopped', 'workstation entry/lb-1!', 'entry/lb-2 lb-2/cp-1 lb-2/cp-2 lb-2/cp-3'],
    ['unheld', 'workstation!', 'entry/lb-1? entry/lb-2 lb-2/cp-1 lb-2/cp-2 lb-2/cp-3'],
    ['split', 'workstation entry/lb-1 entry/lb-2 lb-1/cp-1 lb-1/cp-2 lb-1/cp-3 lb-2/cp-1 lb-2/cp-2 lb-2/cp-3', ''],
    ['colocated', 'workstation entry/cp-1 cp-1/cp-2 cp-1/cp-3', 'entry/cp-2 entry/cp-3'],
    ['kubeVip', 'workstation entry/cp-2', 'entry/cp-1 entry/cp-3'],
  ] as const)('show what is in use, spare, failing (!) and dead (?): %s', (layout, active, spare) => {
    expect(summary(layout, 'active')).toBe(active);
    expect(summary(layout, 'spare')).toBe(spare);
  });

  test.each(Object.keys(LAYOUTS) as (keyof typeof LAYOUTS)[])('end at their machine, and pass through no card: %s', (layout) => {
    const { links, boxes } = drawn(layout);
    const isWithin = ({ x, y }: { x: number; y: number }, card: Box, marginPx: number): boolean =>
      Math.abs(x - card.x - card.width / 2) < card.width / 2 + marginPx &&
      Math.abs(y - card.y - card.height / 2) < card.height / 2 + marginPx;
    for (const { key, path: line, b } of links) {
      const points = pointsAlong(line, 200);
      const end = key === 'workstation' && boxes.has('/endpoint') ? '/endpoint' : b;
      // An API server that uses a whole external cluster has its lines end at the band around the hosts.
      const isToBand = layout === 'externalEtcd' && key.startsWith('store/cp-1/');
      const goal = isToBand ? grown(union(['etcd-1', 'etcd-3'].map((name) => boxes.get(name)!)), input.bandPx) : boxes.get(end)!;
      expect(isWithin(points.at(-1)!, goal, 1), key).toBe(true);
      expect(
        [...boxes].filter(([, card]) => points.some((point) => isWithin(point, card, -1))),
        key,
      ).toEqual([]);
    }
  });

  test('let worker nodes join the entry of the holder', () => {
    const joined = (layout: keyof typeof LAYOUTS) => drawn(layout).links.find(({ key }) => key === 'worker/node-1')?.a;
    expect([joined('pair'), joined('failedOver'), joined('direct')]).toEqual(['lb-1', 'lb-2', 'cp-1']);
  });

  test('lead to each host that an API server uses', () => {
    const { links, boxes } = drawn('externalEtcd');
    const endOf = (key: string) => pointsAlong(links.find((link) => link.key === key)!.path, 1)[1]!;
    const host = boxes.get('etcd-1')!;
    expect(endOf('store/cp-1/etcd-1')).toEqual(endOf('store/cp-2/etcd-1'));
    expect(endOf('store/cp-1/etcd-2').x).toBe(boxes.get('etcd-2')!.x + 50.5);
    expect(endOf('store/cp-2/etcd-1')).toEqual({ x: host.x + 50.5, y: host.y + 0.5 });
  });
});
