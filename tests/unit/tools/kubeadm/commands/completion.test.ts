import { expect, it } from 'vitest';
import { kubeadm } from '#kubeadm';
import { createWorkbench } from '../../../os/shell/workbench.ts';

it('completes commands and flags', async () => {
  const bench = await createWorkbench({ kubeadm });
  const run = async (line: string): Promise<string> => (await bench.run(line)).stdout;
  await run('eval "$(kubeadm completion bash)"');
  const complete = (...typed: string[]): Promise<string> =>
    run(`COMP_WORDS=(kubeadm ${typed.join(' ')}); COMP_CWORD=${typed.length}; __start_kubeadm; echo "\${COMPREPLY[*]}"`);
  expect(await complete('co')).toBe('config completion\n');
  expect(await complete('certs', '--v=1', 'renew', 'etcd-s')).toBe('etcd-server\n');
  expect(await complete('token', 'create', 'abc', '--d')).toBe('--description --dry-run\n');
});
