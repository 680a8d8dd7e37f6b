/** Which sysctls a pod may set. */
import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { allowedSysctls, sysctlProblem } from '../../../../src/node/kubelet/sysctls.ts';
import { podOf } from './pod-fixtures.ts';

it.each<[string, string[], object, string | undefined]>([
  ['net.ipv4.tcp_syncookies', [], { hostIPC: true }, undefined],
  ['net.core.somaxconn', ['net.core'], {}, 'not allowlisted'],
  ['net.core.somaxconn', ['net.core.somaxconn'], {}, undefined],
  ['net.core.somaxconn', ['net.*'], { hostNetwork: true }, 'not allowed with host net enabled'],
  ['kernel.msgmax', ['kernel.msg*'], { hostNetwork: true }, undefined],
  ['kernel.msgmax', ['kernel.msg*'], { hostIPC: true }, 'not allowed with host ipc enabled'],
  ['vm.swappiness', ['vm.*'], {}, 'not allowlisted'],
])('judges %s with the allowed list %j and %j', (name, allowed, spec, problem) => {
  const pod = podOf({ ...spec, securityContext: { sysctls: [{ name, value: '1' }] } });
  expect(sysctlProblem(pod, allowedSysctls(releaseNamed(CURRENT), allowed))).toBe(problem && `forbidden sysctl: "${name}" ${problem}`);
});
