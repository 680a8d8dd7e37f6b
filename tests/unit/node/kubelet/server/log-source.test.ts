/** Which container instance a log request reads. */
import { expect, it } from 'vitest';
import type { PodStatus } from '#api';
import { logSourceOf } from '../../../../../src/node/kubelet/server/log-source.ts';

const terminated = (id: string) => ({ terminated: { containerID: id && `containerd://${id}` } });
const waiting = (reason?: string) => ({ state: { waiting: { reason } } });
const running = { containerID: 'containerd://now', state: { running: {} }, lastState: terminated('last') };
const problem = (text: string) => ({ problem: `container "main" in pod "web" ${text}` });

it.each([
  [running, false, { id: 'now' }],
  [running, true, { id: 'last' }],
  [{ ...running, lastState: {} }, true, { problem: 'previous terminated container "main" in pod "web" not found' }],
  [{ state: terminated('now') }, false, { id: 'now' }],
  [{ state: terminated('now'), lastState: terminated('last') }, false, { id: 'now' }],
  [{ state: terminated(''), lastState: terminated('last') }, false, { id: 'last' }],
  [{ ...waiting('CrashLoopBackOff'), lastState: terminated('last') }, false, { id: 'last' }],
  [{ state: terminated('') }, false, problem('is terminated')],
  [waiting('ErrImagePull'), false, problem("is waiting to start: image can't be pulled")],
  [waiting('ImagePullBackOff'), false, problem('is waiting to start: trying and failing to pull image')],
  [waiting('ContainerCreating'), false, problem('is waiting to start: ContainerCreating')],
  [waiting(), false, problem('is waiting to start - no logs yet')],
  [{ name: 'other' }, false, problem('is not available')],
])('for %j with previous=%s is %j', (status, previous, expected) => {
  for (const list of ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'])
    expect(logSourceOf('web', { [list]: [{ name: 'main', ...status }] } as PodStatus, 'main', previous)).toEqual(expected);
});
