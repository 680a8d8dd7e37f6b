import { expect, it } from 'vitest';
import { priorityAdmission } from '../../../../../src/control-plane/apiserver/admission/priority.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const high = make('PriorityClass', 'high', { value: 100, preemptionPolicy: 'Never' });
const defaultClass = (name: string, value = 1) => make('PriorityClass', name, { value, globalDefault: true });
const ofHigh = { priorityClassName: 'high', priority: 100, preemptionPolicy: 'Never' };

it.each([
  ['no class', {}, [high], { priority: 0, preemptionPolicy: 'PreemptLowerPriority' }],
  [
    'the lowest default class',
    {},
    [defaultClass('a', 5), defaultClass('b', 3), defaultClass('c', 4)],
    { priorityClassName: 'b', priority: 3, preemptionPolicy: 'PreemptLowerPriority' },
  ],
  ['its class', { priorityClassName: 'high' }, [high, defaultClass('a')], ofHigh],
  ['its class, whose values it repeats', ofHigh, [high], ofHigh],
])('gives a new pod the priority of %s', async (_, spec, classes, expected) => {
  const { object, refusal } = await runPlugin(priorityAdmission, { object: pod(spec) }, classes);
  expect([object, refusal]).toEqual([pod(expected), undefined]);
});

it.each([
  [{ priorityClassName: 'gone' }, 'no PriorityClass with name gone was found'],
  [
    { ...ofHigh, priority: 1 },
    'the integer value of priority (1) must not be provided in pod spec; priority admission controller computed 100 from the given PriorityClass name',
  ],
  [
    { preemptionPolicy: 'Never' },
    'the string value of PreemptionPolicy (Never) must not be provided in pod spec; priority admission controller computed PreemptLowerPriority from the given PriorityClass name',
  ],
])('refuses a new pod with %j', async (spec, refusal) => {
  expect((await runPlugin(priorityAdmission, { object: pod(spec) }, [high], { uncached: ['PriorityClass'] })).refusal).toBe(refusal);
});

it.each([
  [{}, { priority: 100, preemptionPolicy: 'Never' }],
  [
    { priority: 1, preemptionPolicy: 'PreemptLowerPriority' },
    { priority: 1, preemptionPolicy: 'PreemptLowerPriority' },
  ],
])('fills in only what the update %j omits', async (spec, expected) => {
  expect((await runPlugin(priorityAdmission, { object: pod(spec), old: pod(ofHigh) })).object).toEqual(pod(expected));
});

it.each([
  ['a second default class', { object: defaultClass('b') }, 'PriorityClass a is already marked as default. Only one default can exist'],
  ['an update of the default class', { object: defaultClass('a'), old: defaultClass('a') }, undefined],
  ['an ordinary class', { object: high }, undefined],
  ['a deleted class', { old: high }, undefined],
  ['a deleted pod', { old: pod() }, undefined],
  ['a pod without a spec', { object: make('Pod', 'web') }, undefined],
])('checks %s', async (_, write, refusal) => {
  expect((await runPlugin(priorityAdmission, write, [defaultClass('a')])).refusal).toBe(refusal);
});
