import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import { createVerbBench } from './verb-bench.ts';

let bench: Workbench;
beforeEach(async () => {
  ({ bench } = await createVerbBench());
});

describe('kubectl diff', () => {
  const write = (text: string): void => bench.machine.files.write('/home/student/cm.yaml', text);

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
