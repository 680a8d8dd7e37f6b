/** kubectl loads most of its code on first use, and a download can fail. */
import { expect, test } from 'vitest';
import type { Program } from '#host';
import { kubectl } from '#kubectl';
import { createWorkbench } from '../../os/shell/workbench.ts';

const offline: Program = (process) => kubectl({ ...process, load: () => Promise.reject(new Error('offline')) });

test.each([
  ['kubectl get --help', 0, ''],
  ['kubectl create --help', 126, 'kubectl: Input/output error (Error: offline)\n'],
  ['kubectl get -k .', 1, 'error: Input/output error (offline)\n'],
  ['kubectl get pods -o go-template=x', 1, 'error: Input/output error (offline)\n'],
])('without its lazy code, `%s` exits with %i', async (line, exitCode, stderr) => {
  const bench = await createWorkbench({ kubectl: offline });
  expect(await bench.run(`${line} >/dev/null; echo $?`)).toMatchObject({ stdout: `${exitCode}\n`, stderr });
});
