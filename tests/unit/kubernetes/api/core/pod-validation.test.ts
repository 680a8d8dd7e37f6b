import { describe, expect, it } from 'vitest';
import { create, pod, workload } from '../pod-fixtures.ts';

const volume = (source: object): object => pod({ volumes: [{ name: 'data', ...source }] });
const mount = (options: object, source: object = {}): object =>
  pod({ volumes: [{ name: 'data', ...source }] }, { volumeMounts: [{ name: 'data', mountPath: '/data', ...options }] });
const spread = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' };
const file = { name: 'a', items: [{ key: 'k', path: 'same' }] };

describe('a new pod', () => {
  it.each<[object, string[]]>([
    [pod({ securityContext: { seccompProfile: {} } }), ['securityContext.seccompProfile.type']],
    [pod({ securityContext: { appArmorProfile: { type: 'Localhost' } } }), ['securityContext.appArmorProfile.localhostProfile']],
    [pod({ securityContext: { fsGroupChangePolicy: 'onrootmismatch' } }), ['securityContext.fsGroupChangePolicy']],
    [pod({ os: {} }), ['os.name']],
    [pod({ os: { name: 'windows' }, securityContext: { fsGroup: 1 } }), ['securityContext.fsGroup']],
    [pod({ hostAliases: [{ ip: '192.0.2.010', hostnames: ['a:80'] }] }), ['hostAliases[0].hostnames[0]', 'hostAliases[0].ip']],
    [pod({ dnsConfig: { searches: ['_a.example.com.', 'a:80'], options: [{}] } }), ['dnsConfig.searches[1]', 'dnsConfig.options[0]']],
    [pod({ topologySpreadConstraints: [{ ...spread, minDomains: 2 }] }), ['topologySpreadConstraints[0].minDomains']],
    [pod({ topologySpreadConstraints: [{ ...spread, matchLabelKeys: ['app'] }] }), ['topologySpreadConstraints[0].matchLabelKeys']],
    [pod({ imagePullSecrets: [{}] }), []],
    [pod({}, { image: ' web' }), ['containers[0].image']],
    [pod({}, { envFrom: [{}] }), ['containers[0].envFrom']],
    [
      pod({}, { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'My_Name', key: 'a' } } }] }),
      ['containers[0].env[0].valueFrom.secretKeyRef.name'],
    ],
    [
      pod({ restartPolicy: 'Never' }, { resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }),
      ['containers[0].resizePolicy'],
    ],
    [pod({}, { volumeDevices: [{ name: 'data', devicePath: '/dev/a' }] }), ['containers[0].volumeDevices[0].name']],
    [mount({ mountPropagation: 'Bidirectional' }), ['containers[0].volumeMounts.mountPropagation']],
    [mount({ subPath: '/a' }), ['containers[0].volumeMounts.subPath']],
    [mount({}, { csi: {} }), ['volumes[0].csi.driver', 'volumes[0].csi.driver', 'containers[0].volumeMounts[0].name']],
    [volume({ configMap: { name: 'a' }, emptyDir: {} }), ['volumes[0].configMap']],
    [volume({ nfs: { server: 'a', path: 'b' } }), ['volumes[0].nfs.path']],
    [
      volume({ ephemeral: { volumeClaimTemplate: { spec: { accessModes: ['ReadWriteOnce'] } } } }),
      ['volumes[0].ephemeral.volumeClaimTemplate.spec.resources[storage]'],
    ],
    [volume({ projected: { sources: [{ secret: { name: 'a' }, configMap: { name: 'a' } }] } }), ['volumes[0].projected.sources[0]']],
    [volume({ projected: { sources: [{ secret: file }, { configMap: file }] } }), ['volumes[0].projected']],
  ])('%j has errors in %j', (spec, fields) => {
    expect(create('Pod', spec).fields).toEqual(fields.map((field) => `spec.${field}`));
  });

  it.each([
    ['registry.example:5000/a/b', 'Always'],
    ['nginx:1.27', 'IfNotPresent'],
    ['Web', 'IfNotPresent'],
  ])('with the image %s has the pull policy %s', (image, policy) => {
    expect(create('Pod', pod({}, { image })).object).toHaveProperty('spec.containers[0].imagePullPolicy', policy);
  });

  it('gets default host ports, while a template does not', () => {
    const spec = pod({ hostNetwork: true }, { ports: [{ containerPort: 80 }] });
    expect(create('Pod', spec).object).toHaveProperty('spec.containers[0].ports[0].hostPort', 80);
    const { object, fields } = create('Deployment', workload(spec));
    expect(fields).toEqual([]);
    expect(object).not.toHaveProperty('spec.template.spec.containers[0].ports[0].hostPort');
  });
});
