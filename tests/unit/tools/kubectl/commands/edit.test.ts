import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createVerbBench } from './verb-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createVerbBench());
});

describe('kubectl edit', () => {
  it('sends only what was changed', async () => {
    await bench.run('KUBE_EDITOR="sed -i s/blue/red/" EDITOR=false kubectl edit cm conf');
    expect(api.seen.at(-1)).toMatchObject({ method: 'PATCH', contentType: 'application/strategic-merge-patch+json' });
    expect(JSON.parse(api.seen.at(-1)!.body)).toEqual({ data: { color: 'red' } });
  });

  it('keeps a copy of what was not valid', async () => {
    const { stderr, code } = await bench.run('EDITOR="sed -i /apiVersion/d" kubectl edit cm conf');
    const path = /stored to "(.*)"/.exec(stderr)?.[1] ?? '';
    expect(stderr).toBe(
      `error: configmaps "conf" is invalid\nA copy of your changes has been stored to "${path}"\nerror: Edit cancelled, no valid changes were saved.\n`,
    );
    expect(code).toBe(1);
    expect(bench.machine.files.readText(path)).toContain('# The edited file failed validation');
  });
});
