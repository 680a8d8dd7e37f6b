import { expect, test } from 'vitest';
import type { Pod } from '#api';
import {
  inheritedLabels,
  podsOf,
  resolvePorts,
  servicesSelecting,
} from '../../../../../src/control-plane/controllers/services/service-endpoints.ts';
import { backend, webService } from './backends.ts';

const pod = backend(1, {
  containers: [
    {
      name: 'c',
      ports: [
        { name: 'http', containerPort: 8080 },
        { name: 'dns', containerPort: 53, protocol: 'UDP' },
      ],
    },
  ],
  initContainers: [
    { name: 'setup', ports: [{ name: 'setup', containerPort: 1 }] },
    { name: 'proxy', restartPolicy: 'Always', ports: [{ name: 'proxy', containerPort: 15001 }] },
  ],
});

test.each([
  [{}, [80]],
  [{ targetPort: 0 }, [80]],
  [{ targetPort: 81 }, [81]],
  [{ targetPort: 'http' }, [8080]],
  [{ targetPort: 'dns' }, []],
  [{ targetPort: 'dns', protocol: 'UDP' }, [53]],
  [{ targetPort: 'proxy' }, [15001]],
  [{ targetPort: 'setup' }, []],
])('port 80 with %j resolves to %j', (fields, expected) => {
  expect(resolvePorts(webService({ ports: [{ port: 80, ...fields }] }), pod).map(({ port }) => port)).toEqual(expected);
});

test.each([
  [{}, ['default/web']],
  [{ selector: { app: 'db' } }, []],
  [{ selector: {} }, []],
  [{ type: 'ExternalName' }, []],
])('a pod is selected by a Service with %j: %j', (spec, expected) => {
  expect(servicesSelecting([webService(spec)], pod)).toEqual(expected);
});

test('a Service has its unfinished pods with an IP address, sorted by name', () => {
  const withStatus = (status: object) => ({ ...backend(9), status }) as Pod;
  const others = [withStatus({}), ...['Succeeded', 'Failed'].map((phase) => withStatus({ phase, podIP: '10.244.0.9' }))];
  const pods = [backend(2), backend(1), backend(3, {}, 'True', { labels: {} }), ...others];
  expect(podsOf(webService(), pods).map(({ metadata }) => metadata.name)).toEqual(['web-1', 'web-2']);
});

test('only a headless Service passes on the headless label', () => {
  const headless = { 'service.kubernetes.io/headless': '' };
  expect(inheritedLabels(webService({ clusterIP: 'None' }))).toEqual(headless);
  expect(inheritedLabels(webService({}, { labels: { ...headless, team: 'shop' } }))).toEqual({ team: 'shop' });
});

test('resolves each port of a Service, and leaves out only the one that the pod lacks', () => {
  const ports = [
    { name: 'web', port: 80, targetPort: 'http' },
    { name: 'admin', port: 81, targetPort: 'missing' },
    { name: 'dns', port: 5353, targetPort: 53, protocol: 'UDP' },
  ];
  expect(resolvePorts(webService({ ports }), pod)).toEqual([
    { name: 'web', port: 8080, protocol: 'TCP' },
    { name: 'dns', port: 53, protocol: 'UDP' },
  ]);
});

test('a pod needs every label of a selector, and can belong to several Services', () => {
  const blue = backend(2, {}, 'True', { labels: { app: 'web', track: 'blue' } });
  const narrow = webService({ selector: { app: 'web', track: 'blue' } }, { name: 'blue' });
  expect(podsOf(narrow, [pod, blue])).toEqual([blue]);
  expect(servicesSelecting([webService(), narrow], blue)).toEqual(['default/web', 'default/blue']);
});
