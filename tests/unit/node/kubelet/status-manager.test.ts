/** The newest status of a pod reaches the API, whenever it is set. */
import type { Pod } from '#api';
import { expect, it } from 'vitest';
import { NO_CHECKPOINT } from '#host';
import type { KubeletContext } from '../../../../src/node/kubelet/context.ts';
import { createStatusManager } from '../../../../src/node/kubelet/status-manager.ts';

it('sends a status that comes right behind one that needed no sending', async () => {
  const sent: unknown[] = [];
  const client = { updateStatus: async (_resource: unknown, { status }: Pod) => sent.push(status?.phase) };
  const known: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, status: { phase: 'Pending', conditions: [] } };
  const statuses = createStatusManager({
    context: { client, process: { checkpoint: NO_CHECKPOINT } } as unknown as KubeletContext,
    apiPod: () => known,
  });
  statuses.set('uid', { phase: 'Pending' });
  statuses.set('uid', { phase: 'Running' });
  await statuses.flush('uid');
  expect(sent).toEqual(['Running']);
});

/** The watch stays at `watched.version`, and each write returns the next version. */
function withLaggingWatch() {
  const sent: string[] = [];
  const watched = { version: '1' };
  const updateStatus = async (_resource: unknown, { metadata, status }: Pod) => {
    sent.push(`${metadata.name} ${status?.phase} over ${metadata.resourceVersion}`);
    return { metadata: { ...metadata, resourceVersion: String(Number(metadata.resourceVersion) + 1) }, status };
  };
  const statuses = createStatusManager({
    context: { client: { updateStatus }, process: { checkpoint: NO_CHECKPOINT } } as unknown as KubeletContext,
    apiPod: (name) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, resourceVersion: watched.version } }),
  });
  return { sent, watched, statuses };
}

it("writes over its own last write until the watch shows another writer's version", async () => {
  const { sent, watched, statuses } = withLaggingWatch();
  for (const phase of ['Pending', 'Running'] as const) {
    statuses.set('web', { phase });
    await statuses.flush('web');
  }
  for (watched.version of ['2', '9']) await statuses.flush('web');
  expect(sent).toEqual(['web Pending over 1', 'web Running over 2', 'web Running over 9']);
});

it('reports every state of a few pods, and the newest state of the rest of a burst', async () => {
  const { sent, statuses } = withLaggingWatch();
  const names = [...'abcdefgh'];
  for (const phase of ['Pending', 'Running'] as const) for (const name of names) statuses.set(name, { phase });
  await Promise.all(names.map(statuses.flush));
  const reported = (phase: string) => sent.flatMap((line) => (line.includes(phase) ? line[0] : [])).sort();
  expect(reported('Pending')).toEqual([...'abcde']);
  expect(reported('Running')).toEqual(names);
});
