import { expect, it } from 'vitest';
import { storageObjectInUseProtection } from '../../../../../src/control-plane/apiserver/admission/storage-object-in-use-protection.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const claim = (...finalizers: string[]) => make('PersistentVolumeClaim', { name: 'data', finalizers });

it.each([
  ['a new claim', { object: claim('own') }, ['own', 'kubernetes.io/pvc-protection']],
  ['a claim that has it', { object: claim('kubernetes.io/pvc-protection') }, ['kubernetes.io/pvc-protection']],
  ['a new volume', { object: make('PersistentVolume', 'data') }, ['kubernetes.io/pv-protection']],
  ['an update', { object: claim(), old: claim() }, []],
  ['another resource', { object: pod() }, undefined],
])('sets the finalizers of %s', async (_, write, finalizers) => {
  expect((await runPlugin(storageObjectInUseProtection, write)).object?.metadata.finalizers).toEqual(finalizers);
});
