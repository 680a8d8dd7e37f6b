import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createNodeBench } from './node-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createNodeBench());
});

const specOf = (name: string): unknown => api.objects.get(`nodes//${name}`)!['spec'];

describe('cordon and uncordon', () => {
  it('take names with and without their type', async () => {
    expect((await bench.run('kubectl cordon node/one two')).stdout).toBe('node/one cordoned\nnode/two cordoned\n');
    expect((await bench.run('kubectl cordon one')).stdout).toBe('node/one already cordoned\n');
    expect((await bench.run('kubectl uncordon nodes/one')).stdout).toBe('node/one uncordoned\n');
    expect((await bench.run('kubectl cordon pod/x')).stderr).toBe('error: expected resource of type node, got "/v1, Resource=pods"\n');
  });

  it.each([
    ['cordon -l disk=ssd', 'node/two cordoned\n'],
    ['taint nodes -l disk=ssd a=b:NoExecute', 'node/two tainted\n'],
    ['taint nodes --all old-', 'node/one untainted\nnode/two untainted\n'],
  ])('%s prints %j', async (line, stdout) => {
    await bench.run('kubectl label node two disk=ssd');
    expect((await bench.run(`kubectl ${line}`)).stdout).toBe(stdout);
  });

  it.each(['cordon one', 'taint node one a=b:NoSchedule'])('%s changes nothing in a dry run, and says which one', async (line) => {
    const before = specOf('one');
    expect((await bench.run(`kubectl ${line} --dry-run=client`)).stdout).toMatch(/ed \(dry run\)\n$/);
    expect(api.seen.filter(({ method }) => method !== 'GET')).toEqual([]);
    expect((await bench.run(`kubectl ${line} --dry-run=server`)).stdout).toMatch(/ed \(server dry run\)\n$/);
    expect(api.seen.at(-1)!.path).toContain('dryRun=All');
    expect(specOf('one')).toEqual(before);
  });
});

describe('taint', () => {
  it.each([
    ['a=b:NoSchedule', 'node/one tainted\n'],
    ['a:NoExecute old-', 'node/one modified\n'],
    ['old-', 'node/one untainted\n'],
    ['old=x:NoSchedule --overwrite', 'node/one modified\n'],
    ['old:NoSchedule', 'error: node one already has old taint(s) with same effect(s) and --overwrite is false\n'],
    ['new-', 'error: taint "new" not found\n'],
    ['old:NoExecute-', 'error: taint "old:NoExecute" not found\n'],
    ['a=b:NoSchedule a-', 'error: can not both modify and remove the following taint(s) in the same command: {"a":""}\n'],
    ['a=b', 'error: invalid taint spec: a=b, name part must consist'],
    ['a:Never', "error: invalid taint effect: Never, unsupported taint effect\nSee 'kubectl taint -h' for help and examples\n"],
    ['a=b:NoSchedule c', 'error: all resources must be specified before taint changes: c\n'],
    ['', 'error: at least one taint update is required\n'],
  ])('%s', async (taints, expected) => {
    const { stdout, stderr } = await bench.run(`kubectl taint nodes one ${taints}`);
    expect(stdout + stderr).toContain(expected);
  });
});
