/** The Event and the pod condition for containers that run a stand-in. */
import { expect, it } from 'vitest';
import { simulatedContainers } from '#apimachinery';
import type { cri } from '#contracts';
import { ANNOTATION_SIMULATION, simulatedConditionOf, simulationNotice } from '../../../../src/node/kubelet/simulated-containers.ts';
import { running, runtimeOf } from './pod-fixtures.ts';

const marked = (simulation: string) => ({ annotations: { [ANNOTATION_SIMULATION]: simulation } });

it.each([
  [marked('checked'), expect.stringContaining('can\'t run the real image "app:1"')],
  [marked('unchecked'), expect.stringContaining('doesn\'t know the image "app:1"')],
  [{ annotations: {} }, undefined],
])('announces a container with %j', (config, notice) => {
  expect(simulationNotice({ image: 'app:1', ...config } as cri.ContainerConfig)).toEqual(notice);
});

it.each([
  [[running('app', marked('checked')), running('db')], 'KnownImage', { app: 'checked' }],
  [[running('app', marked('checked')), running('db', marked('unchecked'))], 'UnknownImage', { app: 'checked', db: 'unchecked' }],
])('lists the stand-ins in a condition, and keeps it after the runtime has removed them (%#)', (containers, reason, listed) => {
  const conditions = simulatedConditionOf(runtimeOf(containers), undefined, 'then');
  expect(conditions).toMatchObject([{ type: 'tabernetes.dev/Simulated', status: 'True', reason, lastTransitionTime: 'then' }]);
  expect(Object.fromEntries(simulatedContainers(conditions))).toEqual(listed);
  expect(simulatedConditionOf(undefined, { conditions: [{ type: 'Ready', status: 'True' }, ...conditions] }, 'now')).toEqual(conditions);
});

it("has no condition once a container's newest instance is real", () => {
  expect(simulatedConditionOf(runtimeOf([running('app', { attempt: 1 }), running('app', marked('checked'))]), undefined, 'now')).toEqual(
    [],
  );
});
