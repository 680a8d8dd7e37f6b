/** etcdctl's help marks the flags that only print a warning. */
import { expect, it } from 'vitest';
import { etcdctl } from '../../../../src/tools/etcdctl/index.ts';
import { createWorkbench } from '../../os/shell/workbench.ts';

it('warns about every flag that its help marks as having no effect', async () => {
  const bench = await createWorkbench({ etcdctl: etcdctl(new Map()) });
  const marked = (await bench.run('etcdctl options')).stdout.match(/--[\w-]+(?=.*\(no effect in the lab\))/g) ?? [];
  expect(marked).toEqual(expect.arrayContaining(['--debug', '--discovery-srv']));
  for (const flag of marked)
    expect((await bench.run(`etcdctl get a ${flag}=1`)).stderr).toContain(`Warning: ${flag} has no effect in this lab\n`);
});
