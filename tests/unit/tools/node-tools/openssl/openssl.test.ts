/** openssl at a prompt: what the files of one command are to the next. */
// @covers src/os/host/crypto/x509.ts
import { createHash, createPrivateKey, X509Certificate } from 'node:crypto';
import { createCrypto, createPipe, seededRandom } from '#host';
import { beforeAll, describe, expect, it } from 'vitest';
import { openssl } from '../../../../../src/tools/node-tools/openssl/openssl.ts';
import { parseSubject } from '../../../../../src/tools/node-tools/openssl/configuration.ts';
import { createTestSimulation } from '../../../create-test-simulation.ts';

let site: {
  run(line: string, typed?: string): Promise<{ code: number; stdout: string; stderr: string }>;
  write(path: string, text: string): void;
};

beforeAll(async () => {
  const simulation = createTestSimulation('openssl');
  const machine = await simulation.powerOn({ name: 'node', address: '10.0.0.1', zone: 'a' });
  const sink = (take: (text: string) => void) => ({
    write: (chunk: Uint8Array | string) => Promise.resolve(take(typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk))),
    close: () => undefined,
  });
  site = {
    write: (path, text) => machine.files.write(path, text),
    async run(line, typed = '') {
      const said = { stdout: '', stderr: '' };
      const stdin = createPipe();
      void stdin.writer.write(typed);
      stdin.writer.close();
      const argv = line.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''));
      const child = machine.spawn(openssl, {
        name: 'openssl',
        argv,
        stdin: stdin.reader,
        stdout: sink((text) => (said.stdout += text)),
        stderr: sink((text) => (said.stderr += text)),
      });
      return {
        ...said,
        ...(await simulation.settle(
          child.exit.then(({ code }) => ({ code, ...said })),
          10_000,
          line,
        )),
      };
    },
  };
});

describe('openssl', () => {
  // An authority, and a request and a certificate from a configuration file. No test changes these files.
  beforeAll(async () => {
    await site.run('req -x509 -newkey rsa:1024 -nodes -keyout /ca.key -out /ca.crt -subj /CN=ca -days 10');
    site.write(
      '/csr.conf',
      '[ req ]\nprompt = no\ndistinguished_name = dn\nreq_extensions = ext\n[ dn ]\nC = DE\nCN = web\n[ ext ]\nsubjectAltName = @names\n[ names ]\nDNS.1 = web\nDNS.2 = web.default.svc\nIP.1 = 10.96.0.5\n[ v3 ]\nextendedKeyUsage = serverAuth\nsubjectAltName = @names\n',
    );
    await site.run('genrsa -out /web.key 1024');
    await site.run('req -new -key /web.key -config /csr.conf -out /web.csr');
    await site.run('x509 -req -in /web.csr -CA /ca.crt -CAkey /ca.key -out /web.crt -extensions v3 -extfile /csr.conf');
  });

  it('hashes passwords as OpenSSL 3.0 does', async () => {
    expect((await site.run('passwd -apr1 -salt abc -stdin', 'a\n')).stdout).toBe('$apr1$abc$RUt4qVhwNewYFWnPyK2Vf/\n');
    expect((await site.run('passwd -salt abc a b')).stdout).toBe('$1$abc$uAXS.Zj1ZDNcW9iX1TVH2/\n$1$abc$OKZwo9vs3mn0DxmQJiThC/\n');
    expect((await site.run('passwd -apr1 a')).stdout).toMatch(/^\$apr1\$[\w./]{8}\$[\w./]{22}\n$/);
    expect(await site.run('passwd -6 a')).toMatchObject({ code: 1, stderr: expect.stringContaining("doesn't support -6") });
  });

  it('turns a request into a self-signed certificate', async () => {
    await site.run('req -newkey rsa:1024 -nodes -keyout /own.key -subj /CN=own -out /own.csr');
    const sign = (more: string) => site.run(`req -x509 -in /own.csr ${more}`);
    const certificate = new X509Certificate((await sign('-key /own.key')).stdout);
    expect([certificate.subject, certificate.verify(certificate.publicKey)]).toEqual(['CN=own', true]);
    await site.run('genrsa -out /unrelated.key 1024');
    const { stdout, stderr } = await sign('-key /unrelated.key -subj /CN=renamed');
    const other = new X509Certificate(stdout);
    expect([other.subject, other.publicKey.equals(certificate.publicKey)]).toEqual(['CN=renamed', true]);
    expect(stderr).toContain('do not match');
    expect(await sign('')).toMatchObject({ code: 1, stderr: expect.stringContaining('Must provide a signature key') });
  });

  it('makes a key, a request and a certificate that an authority signed', async () => {
    await site.run('genrsa -out /jane.key 1024');
    await site.run('req -new -key /jane.key -subj /CN=jane/O=dev -out /jane.csr');
    const signed = await site.run('x509 -req -in /jane.csr -CA /ca.crt -CAkey /ca.key -CAcreateserial -out /jane.crt -days 5');
    expect(signed).toMatchObject({ code: 0, stderr: 'Certificate request self-signature ok\nsubject=CN = jane, O = dev\n' });
    expect(await site.run('verify -CAfile /ca.crt /jane.crt')).toMatchObject({ code: 0, stdout: '/jane.crt: OK\n' });
    expect(await site.run('verify -CAfile /jane.crt /ca.crt')).toMatchObject({ code: 2 });
    expect((await site.run('x509 -in /jane.crt -noout -issuer')).stdout).toBe('issuer=CN = ca\n');
    const [certificate, key] = [await site.run('x509 -in /jane.crt -noout -modulus'), await site.run('rsa -in /jane.key -noout -modulus')];
    expect(certificate.stdout).toMatch(/^Modulus=[0-9A-F]{256}\n$/);
    expect(key.stdout).toBe(certificate.stdout);
  });

  it('takes names and usages from a configuration file', async () => {
    expect((await site.run('req -in /web.csr -noout -text')).stdout).toContain('DNS:web, DNS:web.default.svc, IP Address:10.96.0.5');
    const text = (await site.run('x509 -in /web.crt -noout -text')).stdout;
    expect(text).toContain('Subject: C = DE, CN = web');
    expect(text).toContain('TLS Web Server Authentication');
    expect(text).toContain('DNS:web.default.svc');
  });

  const SIGN = 'x509 -req -in /web.csr -CA /ca.crt -CAkey /ca.key';

  it.each([
    ['keyUsage', 'dataEncipherment, decipherOnly', 'Key Usage: \n    Data Encipherment, Decipher Only'],
    ['basicConstraints', 'critical,CA:TRUE,pathlen:2', 'Basic Constraints: critical\n    CA:TRUE, pathlen:2'],
    ['extendedKeyUsage', 'codeSigning,1.2.3', 'Extended Key Usage: \n    Code Signing, 1.2.3'],
    ['subjectAltName', 'URI.1:a://b,IP:::1', 'Subject Alternative Name: \n    URI:a://b, IP Address:0:0:0:0:0:0:0:1'],
  ])('takes %s from -extfile', async (name, value, printed) => {
    site.write('/ext', `${name} = ${value}\n`);
    expect((await site.run(`${SIGN} -extfile /ext -noout -ext ${name}`)).stdout).toBe(`X509v3 ${printed}\n`);
  });

  it('signs certificates that the real OpenSSL accepts', async () => {
    site.write('/ext', 'authorityKeyIdentifier = keyid, issuer:always\nkeyUsage = keyAgreement\n');
    const read = async (line: string) => new X509Certificate((await site.run(line)).stdout);
    const [ca, leaf] = [await read('x509 -in /ca.crt'), await read(`${SIGN} -extfile /ext -copy_extensions copy -set_serial 255`)];
    expect([leaf.checkIssued(ca), leaf.checkHost('web.default.svc'), leaf.serialNumber]).toEqual([true, 'web.default.svc', 'FF']);
    expect((await read(SIGN)).verify(ca.publicKey)).toBe(true);
  });

  it.each([
    ['rsa:4096', 'sha512', 'sha512WithRSAEncryption'],
    ['ec', 'sha384', 'ecdsa-with-SHA384'],
  ])('signs with %s and %s, and converts the key', async (kind, digest, algorithm) => {
    site.write('/two.conf', 'team = red\n[other]\nprompt = no\ndistinguished_name = dn\n[dn]\nCN = ${team}-ca\n');
    await site.run(`req -x509 -newkey ${kind} -${digest} -noenc -keyout /k -config /two.conf -section other -outform der -out /c`);
    const { stdout } = await site.run('x509 -in /c -text');
    const real = new X509Certificate(stdout);
    expect([real.subject, real.verify(real.publicKey), stdout.includes(algorithm)]).toEqual(['CN=red-ca', true, true]);
    expect((await site.run('pkey -in /k -pubout')).stdout).toBe(real.publicKey.export({ type: 'spki', format: 'pem' }));
    await site.run('pkey -in /k -traditional -outform der -out /k.der');
    expect(real.checkPrivateKey(createPrivateKey((await site.run('pkey -in /k.der')).stdout))).toBe(true);
    await site.run('rsa -pubin -outform der -out /p', (await site.run('x509 -in /c -pubkey')).stdout);
    const hash = createHash('sha256')
      .update(real.publicKey.export({ type: 'spki', format: 'der' }))
      .digest('hex');
    expect((await site.run('dgst -sha256 -r /p')).stdout).toBe(`${hash} */p\n`);
    expect((await site.run('x509 -in /c -noout -fingerprint')).stdout).toBe(`SHA1 Fingerprint=${real.fingerprint}\n`);
    expect((await site.run('verify -CAfile /c /c')).code).toBe(0);
  });

  it("checks a certificate's purpose and names", async () => {
    expect((await site.run('verify -CAfile /ca.crt -purpose sslserver /web.crt')).code).toBe(0);
    expect((await site.run('verify -CAfile /ca.crt -purpose sslclient /web.crt')).stderr).toContain('error 26');
    expect((await site.run('x509 -in /web.crt -noout -checkhost db -checkip 10.96.0.5')).stdout).toMatch(
      /db does NOT match.*\n.* does match/,
    );
  });

  it('pauses while it searches for an RSA key, and finds the same one', async () => {
    let pauses = 0;
    const key = await createCrypto(seededRandom('rsa')).generateRsaKeyInTurns(1024, () => Promise.resolve(void pauses++));
    expect(pauses).toBeGreaterThanOrEqual(10);
    expect(key.secret).toEqual(createCrypto(seededRandom('rsa')).generateRsaKey(1024).secret);
  });

  it('counts in the serial file', async () => {
    site.write('/ca.srl', '0F\n');
    for (const serial of [10, 11]) expect((await site.run(`${SIGN} -noout -serial`)).stdout).toBe(`serial=${serial}\n`);
  });

  it.each([
    ['keyUsage = everything', '', 1, 'unknown bit string argument: everything'],
    ['subjectAltName = IP:here', '', 1, 'bad ip address: here'],
    ['', '-extensions absent', 1, 'Error checking extension section absent'],
    ['nameConstraints = x', '', 0, "doesn't support the extension nameConstraints"],
  ])('reports the problem with "%s" %s', async (text, options, code, problem) => {
    site.write('/ext', text);
    expect(await site.run(`${SIGN} -extfile /ext ${options}`)).toMatchObject({ code, stderr: expect.stringContaining(problem) });
  });

  it('asks for a subject that nothing names', async () => {
    const { stdout, code } = await site.run('req -new -newkey ec -keyout /asked.key', '.\n.\n\nLab\n\nasked\n\n');
    expect(code).toBe(0);
    site.write('/asked.csr', stdout);
    expect((await site.run('req -in /asked.csr -noout -subject')).stdout).toBe('subject=O = Lab, CN = asked\n');
  });

  it.each([
    ['genrsa 100', 'RSA keys have 1024, 2048, 3072, 4096 bits here'],
    ['req -new -key /none.key -subj /CN=a', 'Could not open file or uri for loading private key from /none.key: No such file or directory'],
    ['x509 -bogus', 'x509: Unknown option or cipher: bogus'],
    ['genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384', "doesn't support -pkeyopt"],
    ['x509 -in /ca.crt -outform text', 'Invalid format'],
    ['x509 -in /ca.crt -signkey /ca.key', 'needs -req'],
    ['req -new -key /ca.key -section absent', 'distinguished_name'],
    ['cms', "Invalid command 'cms'"],
  ])('refuses %s', async (line, error) => {
    const { code, stderr } = await site.run(line);
    expect(code).toBe(1);
    expect(stderr).toContain(error);
  });

  it('reads escaped subjects', () => {
    expect(parseSubject('/O=a\\/b/CN=x').attributes).toEqual([
      ['O', 'a/b'],
      ['CN', 'x'],
    ]);
  });
});
