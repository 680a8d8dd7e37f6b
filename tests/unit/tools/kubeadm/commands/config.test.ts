import { beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { PREVIOUS } from '../../../../current-release.ts';
import { controlPlane } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it.each([
    ['config print init-defaults', ['InitConfiguration', 'ClusterConfiguration']],
    ['config print join-defaults', ['JoinConfiguration']],
    [
      'config print init-defaults --component-configs KubeletConfiguration',
      ['InitConfiguration', 'ClusterConfiguration', 'KubeletConfiguration'],
    ],
  ])('%s prints documents of %j that validate', async (line, kinds) => {
    const { text } = await site.run(line);
    expect(parseAllDocuments(text).map((document) => (document.toJS() as { kind: string }).kind)).toEqual(kinds);
    site.machine.files.write('/tmp.yaml', text);
    expect(await site.run('config validate --config /tmp.yaml')).toEqual({ code: 0, text: 'ok\n' });
  });

  it('lists the images of the version and the repository that it is given', async () => {
    const { text } = await site.run(`config images list --kubernetes-version v${PREVIOUS}.1 --image-repository mirror.test/k8s`);
    expect(text.match(/^mirror\.test\/k8s\/\S+/gm)).toEqual([
      `mirror.test/k8s/kube-apiserver:v${PREVIOUS}.1`,
      `mirror.test/k8s/kube-controller-manager:v${PREVIOUS}.1`,
      `mirror.test/k8s/kube-scheduler:v${PREVIOUS}.1`,
      `mirror.test/k8s/kube-proxy:v${PREVIOUS}.1`,
      expect.stringContaining('/coredns:'),
      expect.stringContaining('/pause:'),
      expect.stringContaining('/etcd:'),
    ]);
  });

  it.each([
    ['1.35', '--allow-deprecated-api', /unknown flag/],
    ['1.36', '--allow-deprecated-api=false', /uses a deprecated API spec.*\nok\n$/],
    ['1.36', '--allow-deprecated-api', /^ok\n$/],
  ] as const)('on %s, validates an older configuration with %s', async (version, flag, expected) => {
    const { machine, run } = await controlPlane(version);
    machine.files.write('/old.yaml', 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n');
    expect((await run(`config validate --config /old.yaml ${flag}`)).text).toMatch(expected);
  });

  it('migrates the arguments of a v1beta3 configuration, until 1.36', async () => {
    const older = await controlPlane('1.36');
    const old = 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer:\n  extraArgs:\n    v: "4"\n';
    older.machine.files.write('/old.yaml', old);
    const { text } = await older.run('config migrate --old-config /old.yaml');
    expect(text).toContain('apiVersion: kubeadm.k8s.io/v1beta4');
    expect(text).toContain('extraArgs:\n  - name: v\n    value: "4"\n');
  });
});
