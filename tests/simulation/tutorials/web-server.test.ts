/** A web server has certificates with and without alternative names, and PersistentVolumes that name a group. */
import { beforeAll, expect, it } from 'vitest';
import { hereDocument, resumedCluster, type Student } from '../student.ts';

const SITE = `
server { listen 443 ssl; ssl_certificate conf.d/cn.crt; ssl_certificate_key conf.d/cn.key; return 200 served; }
server { listen 444 ssl; ssl_protocols TLSv1.3; ssl_certificate conf.d/san.crt; ssl_certificate_key conf.d/san.key; return 200 served; }`;

const claimedVolume = (name: string, gid: string): string => `
apiVersion: v1
kind: PersistentVolume
metadata: { name: ${name}, annotations: { pv.beta.kubernetes.io/gid: '${gid}' } }
spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /srv/${name} } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec: { volumeName: ${name}, storageClassName: '', accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---`;

const POD = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  hostNetwork: true
  nodeSelector: { kubernetes.io/hostname: worker-1 }
  securityContext: { supplementalGroups: [700] }
  volumes:
    - { name: site, configMap: { name: site } }
    - { name: team, persistentVolumeClaim: { claimName: team } }
    - { name: typo, persistentVolumeClaim: { claimName: typo } }
  containers:
    - name: web
      image: bprashanth/nginxhttps:1.0
      volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }, { name: team, mountPath: /team }, { name: typo, mountPath: /typo }]`;

const certificate = (name: string): string =>
  `openssl req -x509 -newkey rsa:2048 -nodes -keyout site/${name}.key -out site/${name}.crt -subj /CN=worker-1`;

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('tutorial web server');
  for (const line of [
    `mkdir site && ${certificate('cn')} && ${certificate('san')} -addext subjectAltName=DNS:shop`,
    hereDocument('site/site.conf', SITE),
    hereDocument('web.yaml', claimedVolume('team', '800') + claimedVolume('typo', 'staff') + POD),
    'kubectl create configmap site --from-file site && kubectl create -f web.yaml',
    'kubectl wait --for condition=Ready pod/web --timeout 50s && sleep 2',
  ])
    await student.sh(line);
});

const curl = (ca: string, host: string): string => `curl -sS --connect-to ::worker-1: --cacert site/${ca}.crt https://${host}`;

it.each([
  [curl('cn', 'worker-1'), /^served$/],
  [curl('cn', 'shop'), "(60) SSL: certificate subject name 'worker-1' does not match target host name 'shop'\n"],
  [curl('san', 'shop:444'), /^served$/],
  [curl('san', 'worker-1:444'), "(60) SSL: no alternative certificate subject name matches target host name 'worker-1'\n"],
  [curl('san', 'worker-1'), '(60) SSL certificate problem'],
  [curl('san', 'shop'), '(60) SSL certificate problem'],
  [`${curl('cn', 'worker-1')} -v --tls-max 1.2`, /SSL connection using TLSv1.2[^]*served$/],
  [`${curl('san', 'shop:444')} -v --tlsv1.2`, /SSL connection using TLSv1.3[^]*served$/],
  [`${curl('san', 'shop:444')} --tls-max 1.2`, /\(35\) .*tlsv1 alert protocol version/],
  ['openssl s_client -connect worker-1:444 -tls1_2', 'tlsv1 alert protocol version'],
  // kubectl must not resume the session that curl has accepted.
  [
    `${curl('cn', 'worker-1')}; kubectl --kubeconfig /dev/null --token t -s https://worker-1:443 --certificate-authority site/cn.crt get --raw /`,
    'x509: certificate relies on legacy Common Name field, use SANs instead',
  ],
  ['kubectl exec web -- id -G', /^0 700 800\n$/],
  ['kubectl exec web -- sh -c "apt update && apt install curl"', 'curl is already the newest version.'],
])('%s', async (line, output) => {
  expect(await student.sh(`${line} 2>&1; true`)).toMatch(output);
});
