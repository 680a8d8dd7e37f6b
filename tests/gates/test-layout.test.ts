/** These tests plant misplaced test files and check that the gate finds them. */
import { expect, test } from 'vitest';
import { testLayoutProblems } from './test-layout.ts';

const SOURCES = ['src/node/kubelet/probes.ts', 'src/ui/tab.svelte.ts', 'src/ui/menu.svelte', 'scripts/build.mjs', 'workers/clock.ts'];
const problems = (path: string) => testLayoutProblems([...SOURCES, path], { 'tests/unit': 'file', 'tests/simulation': 'folder' });

test.each([
  'tests/unit/node/kubelet/probes.test.ts',
  'tests/unit/node/kubelet/probes.timeouts.test.ts',
  'tests/unit/node/kubelet/index.test.ts',
  'tests/unit/node/index.restarts.test.ts',
  'tests/unit/ui/tab.test.ts',
  'tests/unit/ui/menu.test.ts',
  'tests/unit/scripts/build.test.ts',
  'tests/unit/workers/clock.test.ts',
  'tests/unit/node/fixtures.ts',
  'tests/simulation/node/kubelet/restarts.test.ts',
  'tests/gates/links.test.ts',
])('%s is accepted', (path) => {
  expect(problems(path)).toEqual([]);
});

test.each([
  ['tests/unit/node/kubelet/edge-cases.test.ts', 'no source file src/node/kubelet/edge-cases'],
  ['tests/unit/node/probes.test.ts', 'no source file src/node/probes'],
  ['tests/unit/node/kubelet.test.ts', 'no source file src/node/kubelet'],
  ['tests/unit/scripts/clock.test.ts', 'no source file scripts/clock'],
  ['tests/unit/node/kube/index.test.ts', 'no folder src/node/kube'],
  ['tests/unit/node/kubelet/probes.http.timeouts.test.ts', 'more than one aspect'],
  ['tests/simulation/kubelet/restarts.test.ts', 'no folder src/kubelet'],
  ['tests/simulation/restarts.test.ts', "isn't in a component's folder"],
])('%s is refused', (path, problem) => {
  expect(problems(path)).toEqual([expect.stringContaining(problem)]);
});

test('the unit tests are checked by default', () => {
  expect(testLayoutProblems([...SOURCES, 'tests/unit/edge-cases.test.ts'])).toHaveLength(1);
});
