import { expect, it } from 'vitest';
import { failureOf, post, remove } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';
import { configMap, maps } from './fixtures.ts';

it.each([
  ['propagationPolicy=Orphan&orphanDependents=true', undefined, /^422 .*orphanDependents and deletionPropagation cannot be both set$/],
  ['propagationPolicy=Later', undefined, /^422 .*Unsupported value: "Later"/],
  ['dryRun=Some', undefined, /^422 DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value/],
  ['gracePeriodSeconds=soon', undefined, /^400 .*invalid syntax$/],
  ['', '5', /^400 /],
  ['', { gracePeriodSeconds: 'soon' }, /cannot unmarshal string/],
])('refuses the query "%s" with the body %j', async (query, body, expected) => {
  expect(failureOf(await remove(await startBareLab(), `${maps}/a?${query}`, body))).toMatch(expected);
});

it.each([
  ['dryRun=All', undefined, 200],
  ['', { dryRun: ['All'] }, 200],
  ['dryRun=All', {}, 404],
])('after a deletion with the query "%s" and the body %j, a read gets %i', async (query, body, status) => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a'));
  await remove(lab, `${maps}/a?${query}`, body);
  expect((await lab.ask({ path: `${maps}/a` })).status).toBe(status);
});
