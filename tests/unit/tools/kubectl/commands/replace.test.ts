import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createVerbBench } from './verb-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createVerbBench());
});

describe('kubectl replace', () => {
  const write = (text: string): void => bench.machine.files.write('/home/student/cm.yaml', text);

  it('puts the object with the version it read', async () => {
    write('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata: {color: red}\n');
    expect((await bench.run('kubectl replace -f cm.yaml')).stdout).toBe('configmap/conf replaced\n');
    expect(api.seen.at(-1)).toMatchObject({ method: 'PUT' });
    expect(JSON.parse(api.seen.at(-1)!.body)).toMatchObject({ metadata: { resourceVersion: '1' } });
  });

  it('deletes and makes anew by force', async () => {
    write('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\n');
    expect((await bench.run('kubectl replace --force -f cm.yaml')).stdout).toBe(
      'configmap "conf" deleted from default namespace\nconfigmap/conf replaced\n',
    );
    expect(api.objects.get('configmaps/default/conf')!['data']).toBeUndefined();
  });
});
