/** `openssl req` creates or prints a certificate signing request. With -x509, it creates a self-signed certificate. */
import { readLines, type CertificateTemplate, type DistinguishedName, type PrivateKey, type Process } from '#host';
import { certificateText, modulusText, nameText, requestText } from './certificate-text.ts';
import {
  derOf,
  OpensslError,
  readInput,
  readOptions,
  readPem,
  signatureDigest,
  writeOutput,
  writeResult,
  type Options,
} from './command.ts';
import { addedExtensions, distinguishedName, parseSections, parseSubject, type Sections } from './configuration.ts';
import { OPENSSL_CONFIG, OPENSSL_CONFIG_TEXT } from './default-configuration.ts';
import { buildExtensions, extensionSection, requestedExtensions } from './extensions.ts';
import { newKey, privateKeyPem, readKey } from './keys.ts';
import { nextSerial } from './numbers.ts';

const DAY_MS = 86_400_000;
const VALUE_OPTIONS: readonly string[] = [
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
  'section',
  'inform',
  'outform',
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
  'modulus',
  'batch',
  'utf8',
  'sha256',
  'sha384',
  'sha512',
];

/** The default prompts for a subject. */
const QUESTIONS: readonly (readonly [type: string, question: string, preset: string])[] = [
  ['C', 'Country Name (2 letter code) [AU]:', 'AU'],
  ['ST', 'State or Province Name (full name) [Some-State]:', 'Some-State'],
  ['L', 'Locality Name (eg, city) []:', ''],
  ['O', 'Organization Name (eg, company) [Internet Widgits Pty Ltd]:', 'Internet Widgits Pty Ltd'],
  ['OU', 'Organizational Unit Name (eg, section) []:', ''],
  ['CN', 'Common Name (e.g. server FQDN or YOUR name) []:', ''],
  ['emailAddress', 'Email Address []:', ''],
];

async function promptSubject({ stdin, stderr }: Process, questions: typeof QUESTIONS, isBatch: boolean): Promise<DistinguishedName> {
  const lines = readLines(stdin);
  const line = async (): Promise<string | undefined> => {
    const next = await lines.next();
    return next.done ? undefined : next.value.trim();
  };
  if (!isBatch)
    await stderr.write('You are about to be asked to enter information that will be incorporated\ninto your certificate request.\n-----\n');
  const pairs: [string, string][] = [];
  for (const [type, question, preset] of questions) {
    if (!isBatch) await stderr.write(question);
    const answer = isBatch ? '' : await line();
    if (answer === undefined) throw new OpensslError('problems making Certificate Request');
    const value = answer === '' ? preset : answer;
    if (value !== '' && value !== '.') pairs.push([type, value]);
  }
  if (pairs.length === 0) throw new OpensslError('error, no objects specified in config file');
  return distinguishedName(pairs);
}

const settingOf = (options: Options, sections: Sections, name: string): string | undefined =>
  sections.get(options.value('section') ?? 'req')?.get(name) ?? sections.get('')?.get(name);

async function subjectOf(process: Process, options: Options, sections: Sections): Promise<DistinguishedName> {
  const given = options.value('subj');
  if (given !== undefined) return parseSubject(given);
  const name = settingOf(options, sections, 'distinguished_name');
  const section = name ? sections.get(name) : undefined;
  if (!section && (name || options.has('section')))
    throw new OpensslError("unable to find 'distinguished_name' in config\nError making certificate request");
  if (section && settingOf(options, sections, 'prompt') === 'no') return distinguishedName([...section]);
  // Without `prompt = no`, the section's entries are prompts, and its `…_default` entries are their default answers.
  const questions = section
    ? [...section]
        .filter(([type]) => !type.includes('_'))
        .map(([type, question]) => {
          const preset = section.get(`${type}_default`) ?? '';
          return [type, `${question} [${preset}]:`, preset] as const;
        })
    : QUESTIONS;
  return promptSubject(process, questions, options.has('batch'));
}

/** Returns the extensions from the configuration's section, overridden by those from -addext. */
function wantedExtensions(options: Options, sections: Sections): ReadonlyMap<string, string> {
  const name = options.has('x509')
    ? (options.value('extensions') ?? settingOf(options, sections, 'x509_extensions'))
    : (options.value('reqexts') ?? settingOf(options, sections, 'req_extensions'));
  return new Map([...extensionSection(sections, name), ...addedExtensions(options.values('addext'))]);
}

async function keyFor(process: Process, options: Options, sections: Sections): Promise<PrivateKey> {
  const path = options.value('key');
  if (path !== undefined) return readKey(process, path);
  const key = await newKey(process, options.value('newkey') ?? 'rsa', options, settingOf(options, sections, 'default_bits'));
  if (!options.has('nodes') && !options.has('noenc') && settingOf(options, sections, 'encrypt_key') !== 'no')
    await process.stderr.write("Warning: the lab doesn't simulate passphrases, so it writes the key as with -noenc\n");
  await writeOutput(
    process,
    options.value('keyout') ?? settingOf(options, sections, 'default_keyfile') ?? 'privkey.pem',
    privateKeyPem(process, key),
    true,
  );
  return key;
}

async function readRequest(process: Process, options: Options) {
  const pem = await readPem(process, options.value('in'), 'X509 request', 'CERTIFICATE REQUEST');
  try {
    return { pem, request: process.crypto.certificateRequestFromPem(pem) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Unable to load X509 request\n${error.message}`);
  }
}

/** Returns the request from -in, which supplies the subject and public key for -x509. As in OpenSSL, it's ignored with -new or -newkey. */
async function requestToSign(process: Process, options: Options) {
  if (options.value('in') === undefined || options.has('new') || options.has('newkey')) return undefined;
  const { request } = await readRequest(process, options);
  if (options.value('key') === undefined) throw new OpensslError('Must provide a signature key using -key or provide -CA / -CAkey');
  await process.stderr.write('Warning: No -copy_extensions given; ignoring any extensions in the request\n');
  return request;
}

/** Prints the details that options such as -text and -subject ask for, followed by the PEM of the request or certificate. */
async function show(process: Process, options: Options, pem: string): Promise<number> {
  const { crypto, stderr } = process;
  const [certificate] = options.has('x509') ? crypto.certificatesFromPem(pem) : [];
  const signed = certificate ?? crypto.certificateRequestFromPem(pem);
  const details: Readonly<Record<string, () => string>> = {
    pubkey: () => crypto.publicKeyToPem(signed.publicKey).trimEnd(),
    text: () => (certificate ? certificateText(certificate, undefined, []) : requestText(signed, derOf(pem), requestedExtensions(pem))),
    subject: () => `subject=${nameText(signed.subject)}`,
    modulus: () => modulusText(signed.publicKey),
  };
  if (options.has('verify')) await stderr.write('Certificate request self-signature verify OK\n');
  await writeResult(
    process,
    options,
    pem,
    Object.entries(details).flatMap(([name, text]) => (options.has(name) ? [text()] : [])),
  );
  return 0;
}

export async function req(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('req', words, VALUE_OPTIONS, SWITCHES);
  const { crypto, clock } = process;
  if (!['new', 'x509', 'newkey'].some((name) => options.has(name))) {
    const change = ['subj', 'addext'].find((name) => options.has(name));
    if (change) throw new OpensslError(`req: the lab can't change an existing request, so -${change} needs -new`);
    return show(process, options, (await readRequest(process, options)).pem);
  }
  const path = options.value('config') ?? process.env['OPENSSL_CONF'] ?? (process.files.stat(OPENSSL_CONFIG) && OPENSSL_CONFIG);
  const sections = parseSections(path === undefined ? OPENSSL_CONFIG_TEXT : await readInput(process, path, 'configuration'), process.env);
  const digest = signatureDigest(options, settingOf(options, sections, 'default_md'));
  const request = await requestToSign(process, options);
  const subject = request && !options.has('subj') ? request.subject : await subjectOf(process, options, sections);
  const settings = wantedExtensions(options, sections);
  const key = await keyFor(process, options, sections);
  const { publicKey } = request ?? key;
  if (crypto.publicKeyToPem(publicKey) !== crypto.publicKeyToPem(key.publicKey))
    await process.stderr.write('Warning: Signature key and public key of cert do not match\n');
  const plan = { settings, sections, subject, publicKey };
  if (!options.has('x509')) {
    const extensions = await buildExtensions(process, plan);
    if (options.has('days')) await process.stderr.write('Ignoring -days without -x509; not generating a certificate\n');
    return show(process, options, crypto.certificateRequestToPem({ subject, extensions, digest }, key));
  }
  const nowMs = clock.wallMs();
  const serialNumber = await nextSerial(process, options);
  const template: CertificateTemplate = {
    subject,
    serialNumber,
    digest,
    extensions: await buildExtensions(process, { ...plan, serialNumber }),
    notBeforeMs: nowMs,
    notAfterMs: nowMs + Number(options.value('days') ?? 30) * DAY_MS,
  };
  return show(process, options, crypto.certificatesToPem([crypto.issueCertificate(template, publicKey, key)]));
}
