import { expect, it } from 'vitest';
import type { Pod } from '#api';
import type { NodeInfo } from '../../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { scoresOf } from './fixtures.ts';
import { info, pod, profileOf, requests } from '../world.ts';

const requesting = (amounts: object) => pod({ containers: [{ name: 'c', resources: { requests: amounts } }] });
const offering = (allocatable: object) => ({ ...nodeOf('a'), status: { allocatable } });
const statusOn = (given: Pod, node: NodeInfo) => profileOf([node]).filter(new Map(), given, [node]).rejected.get('a');

it('lists the missing resources with the standard ones first', () => {
  const given = requesting({ 'z.io/b': '1', memory: '8Gi', 'a.io/a': '1', 'ephemeral-storage': '1Gi', cpu: '3', 'z.io/c': '1' });
  expect(statusOn(given, info(nodeOf('a')))?.reasons).toEqual(
    ['cpu', 'memory', 'ephemeral-storage', 'a.io/a', 'z.io/b', 'z.io/c'].map((name) => `Insufficient ${name}`),
  );
});

it.each([
  ['1', '1', undefined],
  ['0', '3', undefined],
  ['1001m', '1', 'Unschedulable'],
  ['2', '1', 'Unschedulable'],
  ['2001m', '0', 'UnschedulableAndUnresolvable'],
])('a request for %s of 2 CPUs, of which %s are taken, gives %s', (wanted, taken, code) => {
  expect(statusOn(pod(requests(wanted)), info(nodeOf('a'), pod(requests(taken))))?.code).toBe(code);
});

it('fills a node up to its limit of pods', () => {
  expect(statusOn(pod(), info(offering({ pods: '2' }), pod()))).toBeUndefined();
  expect(statusOn(pod(), info(offering({ pods: '2' }), pod(), pod()))?.reasons).toEqual(['Too many pods']);
});

it('scores the free share of the resources that a node has', () => {
  const nodes = [info(nodeOf('empty')), info(nodeOf('half'), pod(requests('1', '2Gi'))), info(nodeOf('over'), pod(requests('3', '5Gi')))];
  const given = pod(requests('500m', '1Gi'));
  expect(scoresOf(given, 'NodeResourcesFit', ...nodes)).toEqual([75, 25, 0]);
  expect([{ cpu: '1' }, {}].flatMap((amounts) => scoresOf(given, 'NodeResourcesFit', info(offering(amounts))))).toEqual([50, 0]);
});

it('scores the average of the free CPU and the free memory', () => {
  expect(scoresOf(pod(requests('1500m', '1Gi')), 'NodeResourcesFit', info(nodeOf('a')))).toEqual([50]);
});
