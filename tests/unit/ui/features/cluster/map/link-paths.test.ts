import { describe, expect, test } from 'vitest';
import { linkPaths } from '../../../../../../src/ui/features/cluster/map/link-paths.ts';
import type { Box } from '../../../../../../src/ui/features/cluster/map/link-shapes.ts';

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
  loadBalancer: 'lb',
  workstation: 'ws',
  controlPlanes: ['cp-1', 'cp-2'],
  workers: ['worker-1'],
  members: ['cp-1', 'cp-2'],
  stores: [],
  leader: 'cp-2',
  marginPx: 16,
  isUp: () => true,
  faultOf: () => undefined,
};

describe('the links of the map', () => {
  test('run from the load balancer to each API server and to each worker, and from member to member', () => {
    expect(linkPaths(input).map(({ key }) => key)).toEqual([
      'workstation',
      'backend/cp-1',
      'backend/cp-2',
      'worker/worker-1',
      'peer/cp-1/cp-2',
    ]);
  });

  test('begin and end at the boxes', () => {
    const paths = new Map(linkPaths(input).map(({ key, path }) => [key, path]));
    expect(paths.get('workstation')).toBe('M100.5 20.5L200.5 20.5');
    expect(paths.get('backend/cp-1')).toMatch(/^M250.5 40.5L250.5 70.5L.*L150.5 100.5$/);
    expect(paths.get('worker/worker-1')).toMatch(/^M300.5 20.5L\d+.5 20.5Q.*L250.5 300.5$/);
    expect(paths.get('peer/cp-1/cp-2')).toBe('M200.5 126.5L300.5 126.5');
  });

  test('share a trunk, and have the last stretch to their machine alone', () => {
    const links = linkPaths(input).filter(({ key }) => key.startsWith('backend/'));
    expect(links.map(({ trunk, branch }) => [trunk, branch])).toEqual([
      ['M250.5 40.5L250.5 70.5L150.5 70.5', 'M150.5 70.5L150.5 100.5'],
      ['M250.5 40.5L250.5 70.5L350.5 70.5', 'M350.5 70.5L350.5 100.5'],
    ]);
  });

  test('of Raft run from the leader, past those between', () => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(500, 110)] as const]);
    const led = (leader: string): string[] =>
      linkPaths({ ...input, boxes, members, leader }).flatMap(({ key, isLed }) => (isLed ? [key] : []));
    expect(led('cp-1')).toEqual(['peer/cp-1/cp-2', 'peer/cp-1/cp-3']);
    expect(led('cp-2')).toEqual(['peer/cp-1/cp-2', 'peer/cp-2/cp-3']);
  });

  test('lead from every API server to every host of etcd, where it has its own', () => {
    const boxes = new Map([...input.boxes, ['etcd-1', box(100, 200)] as const, ['etcd-2', box(300, 200)] as const]);
    const stores = linkPaths({ ...input, boxes, members: [], stores: ['etcd-1', 'etcd-2'] }).filter(({ key }) => key.startsWith('store/'));
    expect(stores.map(({ a, b }) => `${a} ${b}`)).toEqual(['cp-1 etcd-1', 'cp-1 etcd-2', 'cp-2 etcd-1', 'cp-2 etcd-2']);
  });

  test('are drawn as dead where one end is not there to talk', () => {
    const dead = linkPaths({ ...input, isUp: (name) => name !== 'cp-2' }).filter(({ isDead }) => isDead);
    expect(dead.map(({ key }) => key)).toEqual(['backend/cp-2', 'peer/cp-1/cp-2']);
  });

  test('say what is wrong with them, also between followers that do not stand side by side', () => {
    const members = ['cp-1', 'cp-2', 'cp-3'];
    const boxes = new Map([...input.boxes, ['etcd/cp-3', box(500, 110)] as const]);
    const cut = (a: string, b: string) => (`${a} ${b}` === 'cp-1 cp-3' ? { label: 'cut', isCut: true } : undefined);
    expect(linkPaths({ ...input, boxes, members, faultOf: cut }).filter(({ fault }) => fault !== '')).toMatchObject([
      { key: 'peer/cp-1/cp-3', a: 'cp-1', b: 'cp-3', fault: 'cut', isCut: true },
    ]);
    expect(linkPaths({ ...input, boxes, members }).some(({ key }) => key === 'peer/cp-1/cp-3')).toBe(false);
  });

  test('know who asks: a worker the load balancer, the leader its follower', () => {
    expect(linkPaths(input).map(({ sender }) => sender)).toEqual(['ws', 'lb', 'lb', 'worker-1', 'cp-2']);
  });

  test('of Raft still lead to a machine without power, which shows no member', () => {
    const boxes = new Map([...input.boxes].filter(([name]) => name !== 'etcd/cp-1'));
    expect(linkPaths({ ...input, boxes }).at(-1)).toEqual(linkPaths(input).at(-1));
  });

  test('are left out until both ends have been measured', () => {
    expect(linkPaths({ ...input, boxes: new Map([['/endpoint', box(0, 0)]]) })).toEqual([]);
  });
});
