import { expect, it } from 'vitest';
import { persistentVolumeClaimResize } from '../../../../../src/control-plane/apiserver/admission/persistent-volume-claim-resize.ts';
import { make } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const claim = (storage: string | undefined, storageClassName: string | undefined, phase: string) =>
  make('PersistentVolumeClaim', 'data', { spec: { storageClassName, resources: { requests: { storage } } }, status: { phase } });
const classes = [make('StorageClass', 'growing', { allowVolumeExpansion: true }), make('StorageClass', 'fixed')];
const unsupported = 'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';

it.each([
  ['2Gi', 'growing', 'Bound', undefined],
  ['2Gi', 'growing', 'Pending', 'Only bound persistent volume claims can be expanded'],
  ['2Gi', 'fixed', 'Bound', unsupported],
  ['2Gi', 'missing', 'Bound', unsupported],
  ['2Gi', undefined, 'Bound', unsupported],
  ['1024Mi', 'fixed', 'Pending', undefined],
  [undefined, 'fixed', 'Pending', undefined],
])('checks a change from 1Gi to %s in the class %s while %s', async (size, className, phase, refusal) => {
  const write = { object: claim(size, className, phase), old: claim('1Gi', className, phase) };
  expect((await runPlugin(persistentVolumeClaimResize, write, classes)).refusal).toBe(refusal);
});

it('admits a new claim', async () => {
  expect((await runPlugin(persistentVolumeClaimResize, { object: claim('1Gi', 'fixed', 'Pending') })).refusal).toBeUndefined();
});
