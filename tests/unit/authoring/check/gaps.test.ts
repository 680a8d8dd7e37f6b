import { expect, it } from 'vitest';
import { gapsInOutput, gapText } from '../../../../src/authoring/check/gaps.ts';

it.each([
  ['flag', "journalctl: the lab doesn't support --cursor"],
  ['feature', "error: the lab doesn't simulate Calico. Use flannel: kubectl apply -f kube-flannel.yml"],
])('names a missing %s', (kind, line) => {
  expect(gapsInOutput('', line)).toEqual([`${kind}: ${line}`]);
});

it.each([
  ['API: deploymnet', 'the lab lacks the API deploymnet, or that name is misspelled'],
  ['program: grpe', 'the lab lacks the program grpe, or that name is misspelled'],
  ['program: terraform', 'the lab lacks the program terraform'],
  ['program: docker run', 'the lab lacks the program docker run'],
  ['program: redis-cli', 'the lab lacks the program redis-cli'],
  ['program: helm-tpyo', 'the lab lacks the program helm-tpyo, or that name is misspelled'],
  ['program: kubectl-krew', 'the lab lacks the program kubectl-krew'],
])('"%s" is blamed on the lab alone only if the name is known', (gap, text) => expect(gapText(gap)).toBe(text));
