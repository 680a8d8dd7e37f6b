import { beforeAll, describe, expect, it } from 'vitest';
import { PREVIOUS } from '../../../../current-release.ts';
import { controlPlane, PKI } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it('init does not overwrite a control plane', async () => {
    const { code, text } = await site.run('init');
    expect(code).toBe(1);
    expect(text).toContain(
      '[ERROR FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml]: /etc/kubernetes/manifests/kube-apiserver.yaml already exists\n',
    );
  });

  it.each([
    ['', ['10.0.0.11:6443']],
    ['controlPlaneEndpoint: lb.test', ['lb.test:6443', 'lb.test:6443']],
  ])('with "%s", the join commands lead to %j and have the configured token', async (field, endpoints) => {
    const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind:';
    const tokens = 'bootstrapTokens: [{token: abcdef.0123456789abcdef}]';
    site.machine.files.write('/join.yaml', `${head} ClusterConfiguration\n${field}\n---\n${head} InitConfiguration\n${tokens}\n`);
    const machinePhases = 'preflight,certs,kubeconfig,etcd,control-plane,kubelet-start,wait-control-plane,kubelet-finalize';
    const clusterPhases = 'upload-config,upload-certs,mark-control-plane,bootstrap-token,addon';
    const { text } = await site.run(`init --config /join.yaml --skip-phases ${machinePhases},${clusterPhases}`);
    expect(text.match(/kubeadm join \S+ --token \S+/g)).toEqual(
      endpoints.map((each) => `kubeadm join ${each} --token abcdef.0123456789abcdef`),
    );
  });

  it('makes a missing certificate anew, for further names, and leaves the others alone', async () => {
    const { files } = site.machine;
    const others = files.readText(`${PKI}/front-proxy-client.crt`);
    for (const ending of ['crt', 'key']) files.remove(`${PKI}/apiserver.${ending}`);
    const { code, text } = await site.run('init phase certs all --apiserver-cert-extra-sans lab.example.com');
    expect(text).toContain('[certs] Using existing ca certificate authority\n[certs] Generating "apiserver" certificate and key\n');
    expect(text).toContain('[certs] Using existing front-proxy-client certificate and key on disk\n');
    expect(code).toBe(0);
    const [made] = site.crypto.certificatesFromPem(files.readText(`${PKI}/apiserver.crt`));
    expect(made!.dnsNames).toContain('lab.example.com');
    expect(site.crypto.isSignedBy(made!, site.crypto.certificatesFromPem(files.readText(`${PKI}/ca.crt`))[0]!)).toBe(true);
    expect(files.readText(`${PKI}/front-proxy-client.crt`)).toBe(others);
  });

  it('writes manifests for what a configuration file says', async () => {
    const { files } = site.machine;
    files.write(
      '/init.yaml',
      `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: ${PREVIOUS}.1\nnetworking:\n  serviceSubnet: 10.50.0.0/16\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint:\n  advertiseAddress: 10.0.0.99\n`,
    );
    expect(await site.run('init phase control-plane apiserver --config /init.yaml')).toEqual({
      code: 0,
      text: '[control-plane] Creating static Pod manifest for "kube-apiserver"\n',
    });
    const manifest = files.readText('/etc/kubernetes/manifests/kube-apiserver.yaml');
    expect(manifest).toContain(`image: registry.k8s.io/kube-apiserver:v${PREVIOUS}.1\n`);
    expect(manifest).toContain('- --service-cluster-ip-range=10.50.0.0/16\n');
    expect(manifest).toContain('- --advertise-address=10.0.0.99\n');
  });
});
