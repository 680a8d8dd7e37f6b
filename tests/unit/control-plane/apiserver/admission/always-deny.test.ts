import { expect, it } from 'vitest';
import { alwaysAdmit, alwaysDeny } from '../../../../../src/control-plane/apiserver/admission/always-deny.ts';
import { pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

it.each([
  [alwaysAdmit, undefined],
  [alwaysDeny, 'admission control is denying all modifications'],
])('$name decides without looking at the write', async (plugin, refusal) => {
  expect((await runPlugin(plugin, { object: pod() })).refusal).toBe(refusal);
});
