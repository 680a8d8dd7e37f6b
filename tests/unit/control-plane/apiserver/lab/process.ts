/** A process on a simulated machine, and certificates for its files. */
import { createCrypto, seededRandom, type Process } from '#host';
import { createTestSimulation } from '../../../create-test-simulation.ts';

export async function startProcess(argv: readonly string[], files: Record<string, string> = {}) {
  const simulation = createTestSimulation('apiserver');
  const machine = await simulation.powerOn({ name: 'control-plane-1', address: '10.0.0.11', zone: 'a' });
  const started = new Promise<Process>((resolve) =>
    machine.spawn((process) => (resolve(process), new Promise(() => undefined)), { name: 'test', argv }),
  );
  const process = await simulation.settle(started, 1_000, 'the process');
  for (const [path, text] of Object.entries(files)) process.files.write(path, text);
  return { simulation, process };
}

export function selfSignedPem(commonName: string) {
  const crypto = createCrypto(seededRandom(commonName));
  const key = crypto.generateKey();
  const certificate = crypto.issueCertificate(
    { subject: { commonName, organizations: [] }, notBeforeMs: 0, notAfterMs: Date.UTC(2040, 0) },
    key.publicKey,
    key,
  );
  return {
    certificate: crypto.certificatesToPem([certificate]),
    key: crypto.keyToPem(key),
    publicKey: crypto.publicKeyToPem(key.publicKey),
  };
}
