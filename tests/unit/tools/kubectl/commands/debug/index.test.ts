import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import type { FakeApi } from '../../fake-api.ts';
import { createKubectlBench } from '../../kubectl-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
  bench.machine.files.write('/home/student/ca.crt', 'cert\n');
});

describe('kubectl', () => {
  it('debugs by a patch of the ephemeral containers', async () => {
    api.objects.set('pods/default/p', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p', namespace: 'default', resourceVersion: '1' },
      spec: { containers: [{ name: 'a', image: 'i' }] },
    });
    const ran = await bench.run('kubectl debug p --image=busybox -c dbg --target=a --profile=general -- sleep 5');
    expect(ran.stderr).toContain('Targeting container "a". If you don\'t see processes');
    const patch = api.seen.find(({ method }) => method === 'PATCH')!;
    expect(patch.path).toContain('/pods/p/ephemeralcontainers');
    expect(JSON.parse(patch.body)).toMatchObject({
      spec: {
        ephemeralContainers: [
          {
            command: ['sleep', '5'],
            image: 'busybox',
            name: 'dbg',
            securityContext: { capabilities: { add: ['SYS_PTRACE'] } },
            targetContainerName: 'a',
          },
        ],
      },
    });
  });
});
