/** `openssl x509` prints a certificate, or signs a request with -req. */
import type { Certificate, CertificateRequest, Process } from '#host';
import { certificateText, dateText, modulusText, nameText, serialPairs } from './certificate-text.ts';
import { OpensslError, readInput, readOptions, readPem, signatureDigest, writeResult, type Options } from './command.ts';
import { parseSections } from './configuration.ts';
import { DIGESTS } from './digests.ts';
import { buildExtensions, certificateExtensions, extensionLines, extensionSection, requestedExtensions } from './extensions.ts';
import { readKey } from './keys.ts';
import { hexPairs, nextSerial } from './numbers.ts';

const DAY_MS = 86_400_000;
const VALUE_OPTIONS: readonly string[] = [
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
  'checkip',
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
];

/** Reads the certificates in a file or standard input. Throws OpensslError if there are none. */
export async function readCertificates(process: Process, path: string | undefined): Promise<[Certificate, ...Certificate[]]> {
  const pem = await readPem(process, path, 'certificate', 'CERTIFICATE');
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
  const pem = await readPem(process, options.value('in'), 'certificate request input', 'CERTIFICATE REQUEST');
  let request: CertificateRequest;
  try {
    request = crypto.certificateRequestFromPem(pem);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Unable to load certificate request input\n${error.message}`);
  }
  const path = options.value('extfile');
  const sections = parseSections(path === undefined ? '' : await readInput(process, path, 'extensions'), process.env);
  if (path === undefined && options.has('extensions')) await stderr.write('Warning: ignoring -extensions option without -extfile\n');
  const settings = extensionSection(sections, path && (options.value('extensions') ?? sections.get('')?.get('extensions') ?? ''));
  const copying = options.value('copy_extensions') ?? 'none';
  if (!/^(none|copy|copyall)$/.test(copying)) throw new OpensslError(`Invalid extension copy option: "${copying}"`);
  const copied = copying === 'none' ? [] : requestedExtensions(pem);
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
    digest: signatureDigest(options),
    extensions: await buildExtensions(process, { ...request, settings, sections, copied, serialNumber, authority }),
    notBeforeMs: nowMs,
    notAfterMs: nowMs + Number(options.value('days') ?? 30) * DAY_MS,
  };
  return crypto.issueCertificate(template, request.publicKey, key, authority);
}

function linesOf({ crypto }: Process, certificate: Certificate, options: Options, words: readonly string[]): string[] {
  const { notBeforeMs, notAfterMs, serial, subject, issuer, publicKey, der } = certificate;
  const [style, host = '', address = ''] = ['nameopt', 'checkhost', 'checkip'].map((name) => options.value(name));
  const digest = DIGESTS.find((name) => options.has(name));
  const names = (certificate.dnsNames.length > 0 ? certificate.dnsNames : [subject.commonName]).map((name) => name.toLowerCase());
  const verdict = (matches: boolean): string => `does ${matches ? '' : 'NOT '}match certificate`;
  const start = `notBefore=${dateText(notBeforeMs)}`;
  const end = `notAfter=${dateText(notAfterMs)}`;
  const shown: Readonly<Record<string, () => string[]>> = {
    '-text': () => [certificateText(certificate, style, options.values('certopt'))],
    '-subject': () => [`subject=${nameText(subject, style)}`],
    '-issuer': () => [`issuer=${nameText(issuer, style)}`],
    '-serial': () => [`serial=${serialPairs(serial).replaceAll(':', '').toUpperCase()}`],
    '-dates': () => [start, end],
    '-startdate': () => [start],
    '-enddate': () => [end],
    '-modulus': () => [modulusText(publicKey)],
    '-pubkey': () => [crypto.publicKeyToPem(publicKey).trimEnd()],
    '-ext': () => {
      const lines = extensionLines(certificateExtensions(certificate), 0, options.value('ext')?.split(/, */));
      return lines.length > 0 ? lines : ['No extensions in certificate'];
    },
    '-fingerprint': () => [`${digest ?? 'SHA1'} Fingerprint=${hexPairs(crypto.digest(digest ?? 'sha1', der))}`],
    '-checkhost': () => [
      `Hostname ${host} ${verdict([host, host.replace(/^[^.]+\./, '*.')].some((name) => names.includes(name.toLowerCase())))}`,
    ],
    '-checkip': () => [`IP ${address} ${verdict(certificate.ipAddresses.includes(address))}`],
  };
  return words.map((word) => word.replace(/^--/, '-')).flatMap((word) => (Object.hasOwn(shown, word) ? shown[word]!() : []));
}

export async function x509(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('x509', words, VALUE_OPTIONS, [...SWITCHES, ...DIGESTS]);
  const { crypto, clock, stdout } = process;
  const signing = ['CA', 'signkey', 'key', 'extfile', 'set_serial'].find((name) => options.has(name));
  if (signing && !options.has('req')) throw new OpensslError(`x509: the lab signs only requests, so -${signing} needs -req`);
  const certificate = options.has('req') ? await sign(process, options) : (await readCertificates(process, options.value('in')))[0];
  const seconds = options.value('checkend');
  if (Number.isNaN(Number(seconds ?? 0))) throw new OpensslError(`x509: Can't parse "${seconds}" as a number`);
  await writeResult(
    process,
    options,
    seconds === undefined ? crypto.certificatesToPem([certificate]) : '',
    linesOf(process, certificate, options, words),
  );
  if (seconds === undefined) return 0;
  const expires = certificate.notAfterMs < clock.wallMs() + Number(seconds) * 1_000;
  await stdout.write(`Certificate will ${expires ? '' : 'not '}expire\n`);
  return expires ? 1 : 0;
}
