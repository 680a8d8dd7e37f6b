import { expect, it } from 'vitest';
import { containersWith, violationText } from './fixtures.ts';

const appArmor = 'container.apparmor.security.beta.kubernetes.io/';
const unconfined = { type: 'Unconfined' };
const both = (securityContext: object) => ({ securityContext, ...containersWith(securityContext, {}) });

it('allows the values that the standard lists', () => {
  const context = {
    appArmorProfile: { type: 'RuntimeDefault' },
    seccompProfile: { type: 'Localhost' },
    capabilities: { add: ['CHOWN'] },
    privileged: false,
    procMount: 'Default',
    seLinuxOptions: { type: 'container_t', level: 's0' },
    windowsOptions: { hostProcess: false },
    sysctls: [{ name: 'net.ipv4.tcp_syncookies' }],
  };
  const initContainers = [{ name: 'init', ports: [{ containerPort: 80 }], livenessProbe: { httpGet: { port: 80 } } }];
  const annotations = { [`${appArmor}a`]: 'runtime/default', [`${appArmor}b`]: 'localhost/own', [`${appArmor}c`]: '', other: 'unconfined' };
  expect(violationText('baseline', { ...both(context), initContainers, volumes: [{ name: 'nfs', nfs: {} }] }, annotations)).toBe('');
});

it.each([
  [
    containersWith({ capabilities: { add: ['SYS_TIME', 'CHOWN'] } }, { capabilities: { add: ['NET_RAW', 'SYS_TIME'] } }),
    'non-default capabilities (containers "a", "b" must not include "NET_RAW", "SYS_TIME" in securityContext.capabilities.add)',
  ],
  [{ hostNetwork: true, hostPID: true, hostIPC: true }, 'host namespaces (hostNetwork=true, hostPID=true, hostIPC=true)'],
  [{ volumes: [{ name: 'root', hostPath: {} }] }, 'hostPath volumes (volume "root")'],
  [{ containers: [{ name: 'a', ports: [{ hostPort: 81 }, { hostPort: 80 }] }] }, 'hostPort (container "a" uses hostPorts 80, 81)'],
  [
    {
      containers: [
        { name: 'b', startupProbe: { tcpSocket: { host: 'db' } } },
        { name: 'a', lifecycle: { preStop: { httpGet: { host: 'web' } } } },
      ],
    },
    'probe or lifecycle host (containers "a", "b" use probe or lifecycle hosts "db", "web")',
  ],
  [
    {
      ...containersWith({ privileged: true }),
      initContainers: [{ name: 'init', securityContext: { privileged: true } }],
      ephemeralContainers: [{ name: 'debug', securityContext: { privileged: true } }],
    },
    'privileged (containers "init", "a", "debug" must not set securityContext.privileged=true)',
  ],
  [containersWith({ procMount: 'Unmasked' }), 'procMount (container "a" must not set securityContext.procMount to "Unmasked")'],
  [
    both({ seLinuxOptions: { type: 'spc_t' } }),
    'seLinuxOptions (pod and container "a" set forbidden securityContext.seLinuxOptions: type "spc_t")',
  ],
  [
    containersWith({ seLinuxOptions: { user: 'root' } }, { seLinuxOptions: { role: 'admin' } }),
    'seLinuxOptions (containers "a", "b" set forbidden securityContext.seLinuxOptions: user may not be set; role may not be set)',
  ],
  [
    both({ seccompProfile: unconfined }),
    'seccompProfile (pod and container "a" must not set securityContext.seccompProfile.type to "Unconfined")',
  ],
  [{ securityContext: { sysctls: [{ name: 'kernel.msgmax' }] } }, 'forbidden sysctls (kernel.msgmax)'],
  [
    both({ windowsOptions: { hostProcess: true } }),
    'hostProcess (pod and container "a" must not set securityContext.windowsOptions.hostProcess=true)',
  ],
])('reports violation %#', (spec, text) => {
  expect(violationText('baseline', spec)).toBe(text);
});

it.each([
  [
    both({ appArmorProfile: unconfined }),
    {},
    'forbidden AppArmor profile (pod and container "a" must not set AppArmor profile type to "Unconfined")',
  ],
  [
    {},
    { [`${appArmor}a`]: 'unconfined' },
    `forbidden AppArmor profile (annotation must not set AppArmor profile type to "${appArmor}a="unconfined"")`,
  ],
  [
    { securityContext: { appArmorProfile: unconfined } },
    { [`${appArmor}b`]: 'x', [`${appArmor}a`]: 'y' },
    `forbidden AppArmor profiles (pod and annotations must not set AppArmor profile type to "Unconfined", "${appArmor}a="y"", "${appArmor}b="x"")`,
  ],
])('reports AppArmor violation %#', (spec, annotations, text) => {
  expect(violationText('baseline', spec, annotations)).toBe(text);
});
