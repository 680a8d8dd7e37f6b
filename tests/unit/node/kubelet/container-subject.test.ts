/** The object reference of Events about a container. */
import { expect, it } from 'vitest';
import { containerSubject } from '../../../../src/node/kubelet/container-subject.ts';
import { containerOf, podOf } from './pod-fixtures.ts';

it.each([
  ['app', 'spec.containers{app}'],
  ['init', 'spec.initContainers{init}'],
  ['debug', 'spec.ephemeralContainers{debug}'],
])('refers to %s as %s', (name, fieldPath) => {
  const pod = podOf({ initContainers: [containerOf('init')], ephemeralContainers: [containerOf('debug')] });
  expect(containerSubject(pod, { name })).toMatchObject({ reference: { kind: 'Pod', name: 'web', uid: 'u1', fieldPath } });
});
