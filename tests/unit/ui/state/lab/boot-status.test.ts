import { expect, test, vi } from 'vitest';
import { BootStatus } from '../../../../../src/ui/state/lab/boot-status.svelte.ts';

test.each([
  ['no-quorum', true],
  ['not-stored', false],
])('a boot that fails with %s is recoverable: %s', async (what, isRecoverable) => {
  const boot = new BootStatus();
  const onReady = vi.fn();
  await boot.waitFor(Promise.reject(Object.assign(new Error('not ready'), { fact: { what } })), onReady);
  expect([boot.phase, boot.isRecoverable]).toEqual(['failed', isRecoverable]);
  expect(onReady).not.toHaveBeenCalled();
});

test('the failure of a cluster that another has replaced is ignored', async () => {
  const boot = new BootStatus();
  const onReady = vi.fn();
  await Promise.all([boot.waitFor(Promise.reject(new Error('replaced')), onReady), boot.waitFor(Promise.resolve(), onReady)]);
  expect([boot.phase, boot.error]).toEqual(['ready', undefined]);
  expect(onReady).toHaveBeenCalledOnce();
});

test('the view catches up while the cluster still counts as booting', async () => {
  const boot = new BootStatus();
  const phases: string[] = [];
  const note = () => void phases.push(boot.phase);
  boot.phase = 'booting';
  await boot.waitFor(Promise.resolve(), note, note);
  expect(phases).toEqual(['booting', 'ready']);
});
