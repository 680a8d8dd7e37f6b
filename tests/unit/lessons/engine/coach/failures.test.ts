/** The coach recognizes these excerpts of the errors that the lab's programs print. */
import { expect, test } from 'vitest';
import { errorOf, reasonOf } from '../../../../../src/lessons/engine/coach/failures.ts';

test.each([
  ['no-type secret', "error: unknown flag: --from-literal\nSee 'kubectl create secret --help' for usage."],
  ['base64', '"map[data:map[a:hunter2]]": error decoding from json: illegal base64 data at input byte 4'],
  ['no-manifest', 'error: error validating "STDIN": error validating data: invalid object to validate'],
  ['number --replicas', 'error: invalid argument "two" for "--replicas" flag: strconv.ParseInt: parsing "two": invalid syntax'],
  ['port-range 80', 'spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range'],
  ['port-taken 30080', 'spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated'],
  ['choice nodeport', 'Unsupported value: "nodeport": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"'],
  ['future', 'Error: etcdserver: mvcc: required revision is a future revision'],
  ['compacted', 'Error: etcdserver: mvcc: required revision has been compacted'],
  ['no-member', 'Error: etcdserver: member not found'],
  ['no-admin', 'error: failed to load admin kubeconfig: open /etc/kubernetes/admin.conf: no such file or directory'],
  ['no-token', "error: given token didn't match"],
  ['paused', 'error: deployments.apps "p" can\'t restart paused deployment (run rollout resume first)'],
  ['no-program nope', 'unable to start container process: exec: "nope": executable file not found in $PATH: unknown'],
  ['no-unit etcd', 'Failed to restart etcd.service: Unit etcd.service not found.'],
  ['no-user x', 'error: auth info "x" does not exist'],
  ['plain-http', 'Client sent an HTTP request to an HTTPS server.'],
  ['no-port 10.0.0.11', 'The connection to the server 10.0.0.11 was refused - did you specify the right host or port?'],
  ['other-key', 'remote error: tls: error decrypting message'],
  ['short-version 1.35.7', "E: Version '1.35.7' for 'kubeadm' was not found"],
  ['no-package 1.35.7-1.1', "E: Version '1.35.7-1.1' for 'kubeadm' was not found"],
  ['on-worker', 'error: this command must be run on a control-plane node'],
  ['patch-type', 'unknown format - accepted media types include: application/json-patch+json'],
  ['unverified', 'Unable to connect to the server: tls: failed to verify certificate: x509'],
  ['no-ssh a', 'ssh: connect to host a port 22: Connection timed out'],
  ['not-found kublet', 'Failed to stop kublet.service: Unit kublet.service not loaded.'],
  ['preflight', '\t[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: not set to 1'],
  ['no-shared-keys', "[failure loading certificate for CA: couldn't load the certificate file"],
  ['no-method', '"code": 405'],
  ['media-type', '"code": 415'],
])('%s', (says, output) => expect(Object.values(reasonOf(output)).join(' ').trim()).toBe(says));

test.each(['{\n  "status": "Failure",\n  "message": "no way",\n  "code": 405\n}', 'time="12:00" level=fatal msg="no way"'])(
  'it quotes the message in %j',
  (output) => expect(errorOf(output)).toBe('no way'),
);
