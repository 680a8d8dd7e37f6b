import { expect, it } from 'vitest';
import { etcdctl } from '../../../../src/tools/etcdctl/etcdctl.ts';
import { createWorkbench } from '../../os/shell/workbench.ts';

it('refuses check datascale', async () => {
  const bench = await createWorkbench({ etcdctl: etcdctl(new Map()) });
  expect(await bench.run('etcdctl check datascale --load=s')).toEqual({
    stdout: '',
    stderr: `Error: the lab doesn't support "check datascale"\n`,
    code: 1,
  });
});
