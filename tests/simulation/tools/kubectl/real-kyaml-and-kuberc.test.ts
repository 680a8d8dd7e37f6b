/** The lab's kubectl prints what the real one printed for the lines of kubectl-cases.ts. */
import { expect, it } from 'vitest';
import { compareKubectl } from '../../../real/kubectl.ts';
import recorded from '../../../real/recorded/kubectl.json' with { type: 'json' };

it('prints KYAML and applies kuberc files as the real kubectl did', async () => {
  expect(await compareKubectl(recorded.version, recorded.outputs)).toEqual([]);
});
