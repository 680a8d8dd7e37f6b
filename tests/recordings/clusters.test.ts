import { expect, test } from 'vitest';
import { CLUSTER_NAMES, recordCluster } from './clusters.ts';
import { saveRecording } from './store.ts';

test.each(CLUSTER_NAMES)('the cluster "%s" is recorded with what its machines know', async (name) => {
  const state = await recordCluster(name);
  expect(JSON.stringify(state.answers['worker-1 kubelet'])).toContain('kube-proxy');
  saveRecording(name, state);
});
