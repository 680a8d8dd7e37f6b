/** openssl x509: a certificate shown, or with -req one signed for a request. openssl verify: whether an authority signed it. */
import type { Certificate, CertificateRequest, Process } from '#host';
import { certificateText, dateText, modulusText, nameText, serialPairs } from './certificate-text.ts';
import { OpensslError, readInput, readOptions, writeOutput, type Options } from './command.ts';
import { parseSections } from './configuration.ts';
import { buildExtensions, certificateExtensions, extensionLines, extensionSection, requestedExtensions } from './extensions.ts';
import { readKey } from './keys.ts';
import { hexPairs, nextSerial } from './numbers.ts';

const DAY_MS = 86_400_000;
const TAKING: readonly string[] = [
  'in',
  'out',
  'CA',
  'CAkey',
  'CAserial',
  'days',
  'extfile',
  'extensions',
  'signkey',
  'key',
  'checkend',
  'checkhost',
  'ext',
  'set_serial',
  'inform',
  'outform',
  'copy_extensions',
  'nameopt',
  'certopt',
];
const SWITCHES: readonly string[] = [
  'req',
  'CAcreateserial',
  'noout',
  'text',
  'subject',
  'issuer',
  'serial',
  'dates',
  'startdate',
  'enddate',
  'fingerprint',
  'pubkey',
  'modulus',
  'sha256',
  'sha384',
  'sha512',
];

/** The certificates in a file. There is at least one. */
export async function readCertificates(process: Process, path: string | undefined): Promise<[Certificate, ...Certificate[]]> {
  const pem = await readInput(process, path, 'certificate');
  let found: Certificate[] = [];
  try {
    found = process.crypto.certificatesFromPem(pem);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
  }
  const [first, ...others] = found;
  if (!first) throw new OpensslError(`Could not read certificate from ${path ?? '<stdin>'}\nUnable to load certificate`);
  return [first, ...others];
}

async function sign(process: Process, options: Options): Promise<Certificate> {
  const { crypto, clock, stderr } = process;
  const pem = await readInput(process, options.value('in'), 'certificate request input');
  let request: CertificateRequest;
  try {
    request = crypto.certificateRequestFromPem(pem);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Unable to load certificate request input\n${error.message}`);
  }
  const path = options.value('extfile');
  const sections = parseSections(path === undefined ? '' : await readInput(process, path, 'extensions'));
  if (path === undefined && options.has('extensions')) await stderr.write('Warning: ignoring -extensions option without -extfile\n');
  const settings = extensionSection(sections, path && (options.value('extensions') ?? sections.get('')?.get('extensions') ?? ''));
  const copied = /^copy(all)?$/.test(options.value('copy_extensions') ?? '') ? requestedExtensions(pem) : [];
  const own = options.value('signkey') ?? options.value('key');
  const authorityPath = options.value('CA');
  if (authorityPath === undefined && own === undefined) throw new OpensslError('We need a private key to sign with, use -CA or -key');
  const [authority] = authorityPath === undefined ? [undefined] : await readCertificates(process, authorityPath);
  const key = await readKey(process, authority ? (options.value('CAkey') ?? authorityPath) : own);
  if (authority && String(authority.publicKey) !== String(key.publicKey))
    throw new OpensslError('CA certificate and CA private key do not match');
  await stderr.write(`Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`);
  const nowMs = clock.wallMs();
  const serialNumber = await nextSerial(process, options);
  const template = {
    subject: request.subject,
    serialNumber,
    extensions: await buildExtensions(process, { ...request, settings, sections, copied, serialNumber, authority }),
    notBeforeMs: nowMs,
    notAfterMs: nowMs + Number(options.value('days') ?? 30) * DAY_MS,
  };
  return crypto.issueCertificate(template, request.publicKey, key, authority);
}

function linesOf({ crypto }: Process, certificate: Certificate, words: readonly string[]): string[] {
  const { notBeforeMs, notAfterMs, serial, subject, issuer, publicKey, der } = certificate;
  const start = `notBefore=${dateText(notBeforeMs)}`;
  const end = `notAfter=${dateText(notAfterMs)}`;
  const shown: Readonly<Record<string, () => string[]>> = {
    '-text': () => [certificateText(certificate)],
    '-subject': () => [`subject=${nameText(subject)}`],
    '-issuer': () => [`issuer=${nameText(issuer)}`],
    '-serial': () => [`serial=${serialPairs(serial).replaceAll(':', '').toUpperCase()}`],
    '-dates': () => [start, end],
    '-startdate': () => [start],
    '-enddate': () => [end],
    '-modulus': () => [modulusText(publicKey)],
    '-pubkey': () => [crypto.publicKeyToPem(publicKey).trimEnd()],
    '-ext': () => {
      const lines = extensionLines(certificateExtensions(certificate), 0, words[words.lastIndexOf('-ext') + 1]?.split(/, */));
      return lines.length > 0 ? lines : ['No extensions in certificate'];
    },
    '-fingerprint': () => [`sha256 Fingerprint=${hexPairs(crypto.sha256(der))}`],
  };
  return words.flatMap((word) => (Object.hasOwn(shown, word) ? shown[word]!() : []));
}

export async function x509(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('x509', words, TAKING, SWITCHES);
  const { crypto, clock, stdout } = process;
  const certificate = options.has('req') ? await sign(process, options) : (await readCertificates(process, options.value('in')))[0];
  const lines = linesOf(process, certificate, words);
  if (lines.length > 0) await stdout.write(`${lines.join('\n')}\n`);
  if (!options.has('noout')) await writeOutput(process, options.value('out'), crypto.certificatesToPem([certificate]));
  const seconds = options.value('checkend');
  if (seconds === undefined) return 0;
  const expires = certificate.notAfterMs < clock.wallMs() + Number(seconds) * 1_000;
  await stdout.write(`Certificate will ${expires ? '' : 'not '}expire\n`);
  return expires ? 1 : 0;
}

/** verify -CAfile FILE CERTIFICATE... */
export async function verify(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('verify', words, ['CAfile', 'untrusted', 'purpose'], ['verbose'], Infinity);
  const { crypto, clock, stdout, stderr } = process;
  const trusted = options.has('CAfile') ? await readCertificates(process, options.value('CAfile')) : [];
  const between = options.has('untrusted') ? await readCertificates(process, options.value('untrusted')) : [];
  let status = 0;
  for (const path of options.operands) {
    const [certificate] = await readCertificates(process, path);
    const isFrom = (signers: readonly Certificate[], leaf: Certificate): boolean =>
      signers.some((signer) => crypto.isSignedBy(leaf, signer));
    const isKnown = isFrom(trusted, certificate) || between.some((link) => crypto.isSignedBy(certificate, link) && isFrom(trusted, link));
    const problem = !isKnown
      ? 'error 20 at 0 depth lookup: unable to get local issuer certificate'
      : certificate.notAfterMs < clock.wallMs()
        ? 'error 10 at 0 depth lookup: certificate has expired'
        : undefined;
    if (problem === undefined) await stdout.write(`${path}: OK\n`);
    else {
      await stderr.write(`${nameText(certificate.subject)}\n${problem}\nerror ${path}: verification failed\n`);
      status = 2;
    }
  }
  return status;
}
