import { expect, it } from 'vitest';
import type { Pod } from '#api';
import type { Handle } from '../../../../../src/control-plane/scheduler/framework.ts';
import { volumeRestrictions } from '../../../../../src/control-plane/scheduler/plugins/volume-restrictions.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod, storeOf } from '../world.ts';

const using = (name: string, namespace = 'default') =>
  pod({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }] }, { name, namespace });

function schedule(mode: string, other: Pod) {
  const claims = storeOf({ metadata: { name: 'c', namespace: 'default' }, spec: { accessModes: [mode] } });
  const handle = { storage: { claims } };
  const [plugin, state, node] = [volumeRestrictions(handle as unknown as Handle), new Map(), info(nodeOf('a'))];
  plugin.preFilter!(state, using('new'), [node, info(nodeOf('b'), other)]);
  return plugin.filter!(state, using('new'), node)?.code;
}

it.each([
  ['ReadWriteOncePod', 'default/old', 'Unschedulable'],
  ['ReadWriteOnce', 'default/old', undefined],
  ['ReadWriteOncePod', 'other/old', undefined],
  ['ReadWriteOncePod', 'default/new', undefined],
])('a %s claim whose name the pod %s uses gives %s', (mode, key, code) => {
  const [namespace, name] = key.split('/');
  expect(schedule(mode, using(name!, namespace))).toBe(code);
});
