import { describe, expect, it } from 'vitest';
import { boot, captive, newSimulation } from '../machines.ts';

describe('TLS', () => {
  it('shows a verified client certificate to the listener and refuses what a CA did not sign', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    const { program, process } = captive();
    const server = captive();
    a.spawn(program, { name: 'client' });
    b.spawn(server.program, { name: 'server' });
    await simulation.run(1);
    const client = await process;
    const { crypto, network, clock } = await server.process;
    const wallMs = clock.wallMs();
    const validity = { notBeforeMs: wallMs - 1_000, notAfterMs: wallMs + 86_400_000 };
    const caKey = crypto.generateKey();
    const ca = crypto.issueCertificate(
      { subject: { commonName: 'kubernetes', organizations: [] }, ...validity, isCa: true },
      caKey.publicKey,
      caKey,
    );
    const issue = (commonName: string, organizations: string[], usage: 'client auth' | 'server auth') => {
      const key = crypto.generateKey();
      return {
        key,
        chain: [
          crypto.issueCertificate(
            { subject: { commonName, organizations }, ...validity, usages: [usage], dnsNames: ['server'], ipAddresses: ['10.0.0.2'] },
            key.publicKey,
            caKey,
            ca,
          ),
        ],
      };
    };
    const names: (string | undefined)[] = [];
    await simulation.settle(
      network.listen(443, { identity: issue('server', [], 'server auth'), clientCas: [ca], clientAuth: 'require' }, (connection) =>
        names.push(connection.peer.certificate?.subject.commonName),
      ),
      100,
      'listen',
    );
    const identity = issue('kubernetes-admin', ['kubeadm:cluster-admins'], 'client auth');
    await simulation.settle(client.network.dial('10.0.0.2', 443, { identity, rootCas: [ca] }), 100, 'dial');
    expect(names).toEqual(['kubernetes-admin']);
    await expect(simulation.settle(client.network.dial('10.0.0.2', 443, { rootCas: [ca] }), 100, 'dial')).rejects.toThrow(
      'remote error: tls: certificate required',
    );
    await expect(
      simulation.settle(client.network.dial('10.0.0.2', 443, { identity, rootCas: [ca], serverName: 'other' }), 100, 'dial'),
    ).rejects.toThrow('certificate is valid for server, not other');
    const strangerKey = crypto.generateKey();
    const stranger = crypto.issueCertificate(
      { subject: { commonName: 'kubernetes', organizations: [] }, ...validity, isCa: true },
      strangerKey.publicKey,
      strangerKey,
    );
    await expect(simulation.settle(client.network.dial('10.0.0.2', 443, { identity, rootCas: [stranger] }), 100, 'dial')).rejects.toThrow(
      'certificate signed by unknown authority',
    );
    expect(
      crypto.certificatesFromPem(crypto.certificatesToPem([ca, ...identity.chain])).map((certificate) => certificate.subject.commonName),
    ).toEqual(['kubernetes', 'kubernetes-admin']);
    expect(crypto.keyFromPem(crypto.keyToPem(identity.key)).publicKey).toEqual(identity.key.publicKey);
  });
});
