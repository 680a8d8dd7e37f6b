import { expect, test } from 'vitest';
import type { ClusterSpec } from '#spec';
import { english } from '../../../../../src/texts/en/embed.ts';
import { stillOf } from '../../../../../src/ui/app/embed/still-cluster.ts';

const still = (shape: Partial<ClusterSpec>, widthPx = 688, isEtcd = false) => stillOf(shape, isEtcd, widthPx, english.still);
const countOf = ({ picture }: ReturnType<typeof still>, role: string): number =>
  picture.machines.filter(({ roles }) => roles[0] === role).length;

test.each([
  [3, 324, 3, ''],
  [3, 323, 2, 'One more worker node isn’t shown.'],
  [57, 344, 3, '54 more worker nodes aren’t shown.'],
  [3, 50, 1, '2 more worker nodes aren’t shown.'],
  [0, 344, 0, ''],
])('of %i worker nodes, a picture of %i px draws %i and counts the rest', (workers, widthPx, drawn, caption) => {
  const result = still({ workers }, widthPx);
  expect([countOf(result, 'worker'), result.parts.filter((part) => part.endsWith('/kubelet')).length, result.caption]).toEqual([
    drawn,
    drawn,
    caption,
  ]);
  expect(result.description).toContain(`Worker nodes: ${workers}.`);
});

test.each([
  [{ controlPlanes: 5 }, /nodes: 5\..*on its own node\..*3 of the 5 members/],
  [{ controlPlanes: 1 }, /nodes: 1\..*etcd has one member/],
  [{ controlPlanes: 2, topology: 'external' }, /nodes: 2\..*separate hosts.*2 of the 3 members/],
] as const)('the description of %j has its topology and quorum', (shape, description) => {
  expect(still(shape).description).toMatch(description);
});

test('the picture of etcd has its members and no worker nodes', () => {
  const result = still({ topology: 'external', etcdMembers: 5 }, 688, true);
  expect([countOf(result, 'etcd'), countOf(result, 'worker'), result.parts]).toEqual([5, 0, ['kube-apiserver', 'etcd']]);
  expect(result.caption).toContain('3 of the 5 members');
});

test('blank machines have no parts', () => {
  expect(still({ controlPlanes: 0, workers: 0 })).toMatchObject({ parts: [], caption: 'Blank machines for building a cluster.' });
});
