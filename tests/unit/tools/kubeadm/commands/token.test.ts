import { expect, it } from 'vitest';
import { kubeadm } from '#kubeadm';
import { createWorkbench } from '../../../os/shell/workbench.ts';
import { createFakeApi, fakeKubeconfig } from '../../kubectl/fake-api.ts';

it('lists each token with its own lifetime, usages and groups, and deletes only those that are named', async () => {
  const bench = await createWorkbench({ kubeadm }, { KUBECONFIG: '/tmp/kubeconfig' });
  bench.machine.spawn(createFakeApi(8001).program, { name: 'kube-apiserver' });
  bench.machine.files.write('/tmp/kubeconfig', fakeKubeconfig(8001));
  const token = async (args: string): Promise<string> => (await bench.run(`kubeadm token ${args}`)).stdout;
  const rows = async (): Promise<string[]> => (await token('list')).trimEnd().replace(/ +/g, ' ').split('\n').slice(1);

  expect(await token('create aaaaaa.0123456789abcdef')).toBe('aaaaaa.0123456789abcdef\n');
  await token('create bbbbbb.0123456789abcdef --ttl 90m --usages signing --groups system:bootstrappers:edge --description edge');
  await token('create cccccc.0123456789abcdef --ttl 0');
  expect(await rows()).toEqual([
    expect.stringMatching(
      /^aaaaaa\.\w+ \w+ 2026-11-21T10:00:\d\dZ authentication,signing <none> system:bootstrappers:kubeadm:default-node-token$/,
    ),
    expect.stringMatching(/^bbbbbb\.\w+ \w+ 2026-11-20T11:30:\d\dZ signing edge system:bootstrappers:edge$/),
    expect.stringMatching(/^cccccc\.\w+ <forever> <never> /),
  ]);
  expect(await token('delete aaaaaa cccccc')).toBe('bootstrap token "aaaaaa" deleted\nbootstrap token "cccccc" deleted\n');
  expect(await rows()).toEqual([expect.stringMatching(/^bbbbbb/)]);
  expect(await token('generate')).toMatch(/^[a-z0-9]{6}\.[a-z0-9]{16}\n$/);
  expect(await rows()).toHaveLength(1);
});
