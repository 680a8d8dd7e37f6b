import { expect, test } from 'vitest';
import { stepPicture } from '../../../../../../src/ui/features/course/lesson/step-picture.ts';
import { TILE_DETAILS } from '../../../../../../src/ui/model/step-picture.ts';
import { fence, read } from '../../../../lessons/engine/file/fixtures.ts';

const pictureOf = (scene: string, id = 'built-in') => stepPicture({ ...read(`## A${fence('scene', scene)}`), id }, 0);

test('knows what the focus will point at before its values are known', () => {
  const { parts, pointedAt } = pictureOf("parts: [etcd]\nfocus: [active/kube-scheduler, worker-1/kubelet, '{{ etcd.leader }}']");
  expect([parts, pointedAt]).toEqual([['etcd'], ['kube-scheduler', 'worker-1/kubelet']]);
});

test("doesn't widen a part that the focus picks by a value", () => {
  expect(pictureOf("parts: [worker/kubelet]\nfocus: '{{ etcd.leader }}/kubelet'").pointedAt).toEqual([]);
});

test('leaves out what a step reveals until its answer is locked', () => {
  const lesson = read(`## A${fence('scene', 'parts: [etcd, kubelet]\ndetails: [leases]\nreveals: [kubelet, leases]\nfocus: [kubelet]')}`);
  expect(stepPicture(lesson, 0, true)).toMatchObject({ parts: ['etcd'], pointedAt: [], details: [] });
  expect(stepPicture(lesson, 0, false)).toMatchObject({ parts: ['etcd', 'kubelet'], pointedAt: ['kubelet'], details: ['leases'] });
  expect(() => pictureOf('parts: [etcd]\nreveals: kubelet')).toThrow('"kubelet" isn\'t in the step\'s `parts`');
});

test.each([
  ['show: cluster', 'lessons/own.md', TILE_DETAILS],
  ['parts: [etcd]', 'lessons/own.md', []],
  ['details: [quorum]', 'lessons/own.md', ['quorum']],
  ['show: cluster', 'built-in', []],
])('with %s, the lesson %s has the details %j', (scene, id, details) => {
  expect(pictureOf(scene, id).details).toEqual(details);
});

test.each([
  ['visitors: web', true],
  ['visitors: web\navailability: hidden', false],
  ['show: cluster', false],
])('with %j, it keeps a place for visitors: %s', (scene, hasVisitors) => {
  expect(pictureOf(scene).hasVisitors).toBe(hasVisitors);
});
