/** A signal stops a call to the lab however early it's aborted. */
// @covers src/lab/workstation/connections.ts
import { expect, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

test('a request, a connection and a command do nothing after an early abort', async () => {
  const { lab, settle, sh } = await resumedCluster('aborts', { controlPlanes: 1, workers: 1 });
  const aborter = new AbortController();
  const { signal } = aborter;
  const fetching = lab.fetch('/api/v1/nodes', { signal });
  aborter.abort();
  const connecting = lab.connect('/api/v1/nodes', { signal, onHead: () => undefined, onMessage: () => Promise.resolve() });
  const results = await settle(Promise.allSettled([fetching, connecting, lab.run('touch marker', { signal })]));
  expect(results).toMatchObject([{ reason: signal.reason }, { reason: signal.reason }, { value: { exitCode: 130 } }]);
  expect(await sh('ls')).not.toContain('marker');
  lab.close();
});
