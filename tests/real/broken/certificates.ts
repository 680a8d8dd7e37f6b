/** kubeadm's certificates, which each side issues with its own openssl. */
import { mustRun, type Site } from './site.ts';
import { absolute, NODE_ADDRESS, type CertificateChange } from './state.ts';

const client = (subject: string, ca = 'pki/ca'): CertificateChange => ({ ca, subject, usages: 'clientAuth' });
const ETCD_MEMBER = {
  ca: 'pki/etcd/ca',
  subject: '/CN=control-plane',
  names: `DNS:control-plane,DNS:localhost,IP:${NODE_ADDRESS},IP:127.0.0.1`,
  usages: 'serverAuth,clientAuth',
};

export const AUTHORITIES = { 'pki/ca': 'kubernetes', 'pki/etcd/ca': 'etcd-ca', 'pki/front-proxy-ca': 'front-proxy-ca' };

export const CERTIFICATES: Readonly<Record<string, CertificateChange>> = {
  'pki/apiserver': {
    ca: 'pki/ca',
    subject: '/CN=kube-apiserver',
    names: `DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local,DNS:control-plane,IP:10.96.0.1,IP:${NODE_ADDRESS},IP:10.0.0.10`,
    usages: 'serverAuth',
  },
  'pki/apiserver-etcd-client': client('/CN=kube-apiserver-etcd-client', 'pki/etcd/ca'),
  'pki/apiserver-kubelet-client': client('/O=kubeadm:cluster-admins/CN=kube-apiserver-kubelet-client'),
  'pki/front-proxy-client': client('/CN=front-proxy-client', 'pki/front-proxy-ca'),
  'pki/etcd/server': ETCD_MEMBER,
  'pki/etcd/peer': ETCD_MEMBER,
  'admin.conf': client('/O=kubeadm:cluster-admins/CN=kubernetes-admin'),
  'super-admin.conf': client('/O=system:masters/CN=kubernetes-super-admin'),
  'scheduler.conf': client('/CN=system:kube-scheduler'),
  'controller-manager.conf': client('/CN=system:kube-controller-manager'),
};

const openssl = (site: Site, line: string, ...more: string[]): Promise<void> => mustRun(site, ['openssl', ...line.split(' '), ...more]);

export const createKey = (site: Site, path: string): Promise<void> => openssl(site, `ecparam -name prime256v1 -genkey -noout -out ${path}`);

export async function createAuthority(site: Site, name: string, commonName: string): Promise<void> {
  const path = absolute(name);
  await createKey(site, `${path}.key`);
  await openssl(site, `req -x509 -new -key ${path}.key -days 365 -out ${path}.crt -subj`, `/CN=${commonName}`);
}

export async function issueCertificate(site: Site, name: string, change: CertificateChange): Promise<void> {
  const { ca, subject, names, usages = 'clientAuth', isExpired } = { ...CERTIFICATES[name], ...change };
  if (!ca || !subject) throw new Error(`kubeadm has no certificate ${name}, so it needs a CA and a subject.`);
  const isKubeconfig = name.endsWith('.conf');
  const path = isKubeconfig ? '/root/client' : absolute(name);
  await site.write('/root/extensions', `extendedKeyUsage=${usages}\n${names ? `subjectAltName=${names}\n` : ''}`);
  await createKey(site, `${path}.key`);
  await openssl(site, `req -new -key ${path}.key -out /root/request -subj`, subject);
  const signer = `-CA ${absolute(ca)}.crt -CAkey ${absolute(ca)}.key -CAcreateserial`;
  await openssl(site, `x509 -req -in /root/request ${signer} -extfile /root/extensions -days ${isExpired ? 0 : 365} -out ${path}.crt`);
  if (isExpired) await site.sleep(1_500);
  if (!isKubeconfig) return;
  const kubeconfig = (await site.read(absolute(name)))
    .replace(/(?<=client-certificate-data: ).*/, btoa(await site.read(`${path}.crt`)))
    .replace(/(?<=client-key-data: ).*/, btoa(await site.read(`${path}.key`)));
  await site.write(absolute(name), kubeconfig);
}
