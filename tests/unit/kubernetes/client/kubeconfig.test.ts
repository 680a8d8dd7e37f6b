import { describe, expect, it } from 'vitest';
import { inClusterConfig, parseKubeconfig, readKubeconfig } from '#client';
import { FileError } from '#host';
import { clientCluster } from './client-bench.ts';

describe('a kubeconfig', () => {
  it('that is missing, or whose context is, is refused in the words of client-go', async () => {
    const { process } = await clientCluster('kubeconfig');
    expect(() => readKubeconfig(process, '/nowhere')).toThrow('stat /nowhere: no such file or directory');
    expect(() => readKubeconfig(process, '/kubeconfig', { context: 'other' })).toThrow('context "other" does not exist');
    process.files.write('/bad', 'clusters: a\nb: c: d\n');
    expect(() => readKubeconfig(process, '/bad')).toThrow(
      /^error loading config file "\/bad": yaml: line 2: mapping values are not allowed in this context$/,
    );
    process.files.write('/no-server', 'kind: Config');
    expect(() => readKubeconfig(process, '/no-server')).toThrow(
      'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    );
    process.files.write(
      '/no-cert',
      'current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\nclusters: [{name: k, cluster: {server: "https://x:1"}}]\nusers: [{name: u, user: {client-certificate: pki/a.crt, client-key: pki/a.key}}]',
    );
    expect(() => readKubeconfig(process, '/no-cert')).toThrow(
      'invalid configuration: unable to read client-cert /pki/a.crt for u due to open /pki/a.crt: no such file or directory',
    );
    expect(() => parseKubeconfig('- 1', '/list')).toThrow('error loading config file "/list"');
  });

  it('gives namespace, token, inline certificates and overrides', async () => {
    const { process } = await clientCluster('kubeconfig-full');
    const key = process.crypto.generateKey();
    const template = { subject: { commonName: 'admin', organizations: ['system:masters'] }, notBeforeMs: 0, notAfterMs: 1e12 };
    const pem = process.crypto.certificatesToPem([process.crypto.issueCertificate(template, key.publicKey, key)]);
    const user = `{client-certificate-data: ${btoa(pem)}, client-key-data: ${btoa(process.crypto.keyToPem(key))}, token: abc}`;
    process.files.write(
      '/full',
      `current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u, namespace: team}}]\nclusters: [{name: k, cluster: {server: "https://x:1", certificate-authority-data: ${btoa(pem)}}}]\nusers: [{name: u, user: ${user}}]`,
    );
    const config = readKubeconfig(process, '/full', { server: 'https://y:2' });
    expect(config).toMatchObject({ server: 'https://y:2', namespace: 'team' });
    expect(config.token?.()).toBe('abc');
    expect(config.identity?.chain[0]?.subject.commonName).toBe('admin');
    expect(config.rootCas?.length).toBe(1);
  });

  it('of a pod comes from its service account, whose token is read again each time', async () => {
    const { process } = await clientCluster('in-cluster');
    expect(() => inClusterConfig(process.files, {}, process.crypto)).toThrow(
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
    );
    const directory = '/var/run/secrets/kubernetes.io/serviceaccount';
    process.files.makeDirectory(directory, { recursive: true });
    process.files.write(`${directory}/token`, 'one\n');
    process.files.write(`${directory}/ca.crt`, '');
    const config = inClusterConfig(process.files, { KUBERNETES_SERVICE_HOST: '10.96.0.1', KUBERNETES_SERVICE_PORT: '443' }, process.crypto);
    expect([config.server, config.token?.()]).toEqual(['https://10.96.0.1:443', 'one']);
    process.files.write(`${directory}/token`, 'two');
    expect(config.token?.()).toBe('two');
    expect(() => process.files.readText('/nothing')).toThrow(FileError);
  });
});
