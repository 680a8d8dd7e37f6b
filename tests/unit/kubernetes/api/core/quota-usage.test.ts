import { expect, test } from 'vitest';
import { usageOf, type Pod } from '#api';

test.each([
  ['Running', ['count/pods', 'pods', 'requests.cpu', 'cpu']],
  ['Succeeded', ['count/pods']],
  ['Failed', ['count/pods']],
])('a %s pod counts against %j', (phase, names) => {
  const pod = { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '1' } } }] }, status: { phase } } as unknown as Pod;
  expect(Object.keys(usageOf('', 'pods', pod))).toEqual(names);
});
