/** Tutorials expect these files, tools and responses from images, and a notice where the lab lacks a program. */
// @covers src/os/shell/programs/net/plain-to-tls.ts
import { beforeAll, expect, it } from 'vitest';
import { openTypist } from '../../terminal/typist.ts';
import { hereDocument, resumedCluster, type Student } from '../student.ts';

const SITE = `
ssl_certificate conf.d/tls.crt;
ssl_certificate_key conf.d/tls.key;
server { listen 8443 ssl; return 200 $scheme; }
server { listen 9443 ssl; error_page 497 https://$host:9443/from-$scheme; }`;

const PODS = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  volumes: [{ name: site, configMap: { name: site } }]
  containers:
    - { name: web, image: nginx, volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }] }
---
apiVersion: v1
kind: Pod
metadata: { name: ci }
spec:
  volumes: [{ name: plugins, emptyDir: {} }, { name: site, configMap: { name: site } }]
  initContainers:
    - name: generated
      image: jenkins/jenkins
      command: [sh, /site/plugins.sh]
      volumeMounts: [{ name: plugins, mountPath: /plugins }, { name: site, mountPath: /site }]
    - name: forgotten
      image: jenkins/jenkins
      command: [sh, -c, 'cp /plugins/* /tmp/; echo status $?']
      volumeMounts: [{ name: plugins, mountPath: /plugins }]
  containers: [{ name: ci, image: jenkins/jenkins }]`;

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('tutorial images');
  for (const line of [
    'mkdir site; openssl req -x509 -newkey rsa:2048 -nodes -keyout site/tls.key -out site/tls.crt -subj /CN=web',
    hereDocument('site/site.conf', SITE),
    hereDocument('site/plugins.sh', 'set -e\n/usr/local/bin/install-plugins.sh git\nyes n | cp -i /plugins/* /tmp/\necho copied'),
    hereDocument('pods.yaml', PODS),
    'kubectl create configmap site --from-file site && kubectl create -f pods.yaml',
    'kubectl run probe --image registry.k8s.io/e2e-test-images/agnhost:2.39',
    'kubectl run camp --image gcr.io/google-samples/kubernetes-bootcamp:v1',
    'kubectl run ring --image cassandra',
    'kubectl wait --for condition=Ready pods --all --timeout 50s && sleep 2',
  ])
    await student.sh(line);
});

it.each([
  ['kubectl exec probe -- bash -c "nslookup kubernetes.default"', /Address: 10\.96\.0\.1\n/],
  ['kubectl exec camp -- cat server.js', /listen\(8080/],
  ['kubectl exec ring -- cat /var/log/cassandra/system.log', /Startup complete/],
  ['kubectl exec web -- curl -si localhost:8443', /^HTTP\/1\.1 400 [^]*<title>400 The plain HTTP request/],
  ['kubectl exec web -- curl -sk https://localhost:8443', /^https$/],
  ['kubectl exec web -- curl -si localhost:9443', /^HTTP\/1\.1 302 [^]*Location: https:\/\/localhost:9443\/from-http\r/],
  ['curl -sS -w %{http_code} control-plane:6443', /^Client sent an HTTP request to an HTTPS server\.\n400$/],
  ['wget -qO- control-plane:6443', /400 Bad Request/],
  ['kubectl logs ci -c generated', /^copied$/m],
  ['kubectl logs ci -c forgotten', /^status 1$/m],
])('%s', async (line, output) => {
  expect(await student.sh(`${line} 2>&1; true`)).toMatch(output);
});

it.each(['', 'ssh worker-1'])('names a program that the lab lacks after "%s"', async (login) => {
  const typist = await openTypist(student.lab, (ms) => student.sh(`sleep ${ms / 1000}`));
  await typist.type(`${login}\r`, 1_000);
  const lines = {
    trivy: 'echo | trivy config - | cat',
    easyrsa: './easyrsa',
    python3: 'env python3',
    go: 'sudo go',
    svn: 'a=$(svn log)',
    'update-ca-certificates': 'sudo update-ca-certificates',
  };
  for (const [name, line] of Object.entries(lines)) expect(await typist.type(`${line}\r`)).toContain(`The lab doesn't simulate ${name}.`);
  typist.close();
});
