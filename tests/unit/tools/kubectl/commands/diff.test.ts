import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import { createVerbBench } from './verb-bench.ts';

let bench: Workbench;
beforeEach(async () => {
  ({ bench } = await createVerbBench());
});

describe('kubectl diff', () => {
  const write = (text: string): void => bench.machine.files.write('/home/student/cm.yaml', text);

  it('shows a removed key and a new object, masks a Secret, and changes nothing', async () => {
    const manifest = (kind: string, data: string): string => `---\napiVersion: v1\nkind: ${kind}\nmetadata: {name: a}\ndata: {${data}}\n`;
    const state = async (): Promise<string> => (await bench.run('kubectl get cm,secrets,sa -o yaml')).stdout;
    write(manifest('ConfigMap', 'kept: one, gone: two') + manifest('Secret', 'password: b2xk'));
    await bench.run('kubectl create -f cm.yaml --save-config');
    const before = await state();
    write(
      `${manifest('ConfigMap', 'kept: one')}${manifest('Secret', 'password: bmV3')}---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: b}\n`,
    );
    expect((await bench.run('kubectl diff -f cm.yaml')).stdout.split('\n')).toEqual(
      expect.arrayContaining(['-  gone: two', "-  password: '*** (before)'", "+  password: '*** (after)'", '+kind: ServiceAccount']),
    );
    expect(await state()).toBe(before);
  });

  it('shows what apply would change and says so by its exit code', async () => {
    write('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata: {color: red}\n');
    const { stdout, code } = await bench.run('kubectl diff -f cm.yaml');
    expect(code).toBe(1);
    expect(stdout).toMatch(/^diff -u -N \/tmp\/LIVE-\d+\/v1\.ConfigMap\.default\.conf \/tmp\/MERGED-\d+\/v1\.ConfigMap\.default\.conf\n/);
    expect(stdout).toContain('\n-  color: blue\n+  color: red\n');
    write('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata: {color: blue}\n');
    expect(await bench.run('kubectl diff -f cm.yaml')).toEqual({ stdout: '', stderr: '', code: 0 });
  });
});
