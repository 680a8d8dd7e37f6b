/** openssl req: a signing request, or with -x509 a certificate that signs itself. */
import { readLines, type CertificateTemplate, type DistinguishedName, type PrivateKey, type Process } from '#host';
import { nameText, requestText } from './certificate-text.ts';
import { OpensslError, readInput, readOptions, writeOutput, type Options } from './command.ts';
import { addedExtensions, distinguishedName, parseSections, parseSubject, type Sections } from './configuration.ts';
import { buildExtensions, extensionSection, requestedExtensions } from './extensions.ts';
import { newKey, readKey } from './keys.ts';
import { nextSerial } from './numbers.ts';

const DAY_MS = 86_400_000;
/** This is the part of the system's openssl.cnf that applies without -config. */
const DEFAULT_CONFIGURATION = `[req]
x509_extensions = v3_ca
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
basicConstraints = critical, CA:true
[v3_req]
basicConstraints = CA:false
keyUsage = digitalSignature, nonRepudiation, keyEncipherment`;
const TAKING: readonly string[] = [
  'in',
  'out',
  'key',
  'keyout',
  'newkey',
  'subj',
  'days',
  'addext',
  'config',
  'extensions',
  'reqexts',
  'pkeyopt',
  'set_serial',
  'passout',
];
const SWITCHES: readonly string[] = [
  'new',
  'x509',
  'nodes',
  'noenc',
  'noout',
  'text',
  'subject',
  'verify',
  'pubkey',
  'batch',
  'utf8',
  'sha256',
  'sha384',
  'sha512',
];

/** What openssl asks for where nothing names a subject. */
const QUESTIONS: readonly (readonly [type: string, question: string, preset: string])[] = [
  ['C', 'Country Name (2 letter code) [AU]:', 'AU'],
  ['ST', 'State or Province Name (full name) [Some-State]:', 'Some-State'],
  ['L', 'Locality Name (eg, city) []:', ''],
  ['O', 'Organization Name (eg, company) [Internet Widgits Pty Ltd]:', 'Internet Widgits Pty Ltd'],
  ['OU', 'Organizational Unit Name (eg, section) []:', ''],
  ['CN', 'Common Name (e.g. server FQDN or YOUR name) []:', ''],
  ['emailAddress', 'Email Address []:', ''],
];

async function promptSubject({ stdin, stderr }: Process): Promise<DistinguishedName> {
  const lines = readLines(stdin);
  const line = async (): Promise<string | undefined> => {
    const next = await lines.next();
    return next.done ? undefined : next.value.trim();
  };
  await stderr.write('You are about to be asked to enter information that will be incorporated\ninto your certificate request.\n-----\n');
  const pairs: [string, string][] = [];
  for (const [type, question, preset] of QUESTIONS) {
    await stderr.write(question);
    const answer = await line();
    if (answer === undefined) throw new OpensslError('problems making Certificate Request');
    const value = answer === '' ? preset : answer;
    if (value !== '' && value !== '.') pairs.push([type, value]);
  }
  if (pairs.length === 0) throw new OpensslError('error, no objects specified in config file');
  return distinguishedName(pairs);
}

async function subjectOf(process: Process, options: Options, sections: Sections): Promise<DistinguishedName> {
  const given = options.value('subj');
  if (given !== undefined) return parseSubject(given);
  const section = sections.get(sections.get('req')?.get('distinguished_name') ?? '');
  const isBatch = sections.get('req')?.get('prompt') === 'no' || options.has('batch');
  return section && isBatch ? distinguishedName([...section]) : promptSubject(process);
}

/** The extensions of the configuration's section, with those of -addext over them. */
function wantedExtensions(options: Options, sections: Sections): ReadonlyMap<string, string> {
  const request = sections.get('req');
  const name = options.has('x509')
    ? (options.value('extensions') ?? request?.get('x509_extensions'))
    : (options.value('reqexts') ?? request?.get('req_extensions'));
  return new Map([...extensionSection(sections, name), ...addedExtensions(options.values('addext'))]);
}

async function keyFor(process: Process, options: Options): Promise<PrivateKey> {
  const path = options.value('key');
  if (path !== undefined) return readKey(process, path);
  const kind = options.value('newkey') ?? 'rsa:2048';
  const key = newKey(process, kind);
  await writeOutput(process, options.value('keyout') ?? 'privkey.pem', process.crypto.keyToPem(key), true);
  return key;
}

async function readRequest(process: Process, options: Options) {
  const pem = await readInput(process, options.value('in'), 'X509 request');
  try {
    return { pem, request: process.crypto.certificateRequestFromPem(pem) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Unable to load X509 request\n${error.message}`);
  }
}

/** With -x509, the request of -in supplies the subject and the public key. As in OpenSSL, -new and -newkey override it. */
async function requestToSign(process: Process, options: Options) {
  if (options.value('in') === undefined || options.has('new') || options.has('newkey')) return undefined;
  const { request } = await readRequest(process, options);
  if (options.value('key') === undefined) throw new OpensslError('Must provide a signature key using -key or provide -CA / -CAkey');
  await process.stderr.write('Warning: No -copy_extensions given; ignoring any extensions in the request\n');
  return request;
}

async function show(process: Process, options: Options): Promise<number> {
  const { crypto, stdout, stderr } = process;
  const { pem, request } = await readRequest(process, options);
  if (options.has('verify')) await stderr.write('Certificate request self-signature verify OK\n');
  if (options.has('text')) await stdout.write(`${requestText(request, requestedExtensions(pem))}\n`);
  if (options.has('subject')) await stdout.write(`subject=${nameText(request.subject)}\n`);
  if (options.has('pubkey')) await stdout.write(crypto.publicKeyToPem(request.publicKey));
  if (!options.has('noout')) await writeOutput(process, options.value('out'), pem);
  return 0;
}

export async function req(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('req', words, TAKING, SWITCHES);
  const { crypto, clock } = process;
  if (!['new', 'x509', 'newkey'].some((name) => options.has(name))) return show(process, options);
  const path = options.value('config');
  const sections = parseSections(path === undefined ? DEFAULT_CONFIGURATION : await readInput(process, path, 'configuration'));
  const request = await requestToSign(process, options);
  const subject = request && !options.has('subj') ? request.subject : await subjectOf(process, options, sections);
  const settings = wantedExtensions(options, sections);
  const key = await keyFor(process, options);
  const { publicKey } = request ?? key;
  if (crypto.publicKeyToPem(publicKey) !== crypto.publicKeyToPem(key.publicKey))
    await process.stderr.write('Warning: Signature key and public key of cert do not match\n');
  const plan = { settings, sections, subject, publicKey };
  if (!options.has('x509')) {
    const extensions = await buildExtensions(process, plan);
    await writeOutput(process, options.value('out'), crypto.certificateRequestToPem({ subject, extensions }, key));
    return 0;
  }
  const nowMs = clock.wallMs();
  const serialNumber = await nextSerial(process, options);
  const template: CertificateTemplate = {
    subject,
    serialNumber,
    extensions: await buildExtensions(process, { ...plan, serialNumber }),
    notBeforeMs: nowMs,
    notAfterMs: nowMs + Number(options.value('days') ?? 30) * DAY_MS,
  };
  await writeOutput(process, options.value('out'), crypto.certificatesToPem([crypto.issueCertificate(template, publicKey, key)]));
  return 0;
}
