/** openssl verify follows a certificate's chain to a trusted root. */
import type { Certificate, Process } from '#host';
import { isSameData } from '#stdlib';
import { nameText } from './certificate-text.ts';
import { OpensslError, readOptions } from './command.ts';
import { certificateExtensions } from './extensions.ts';
import { readCertificates } from './x509.ts';

const PURPOSES: ReadonlyMap<string, Certificate['usages'][number] | undefined> = new Map([
  ['sslclient', 'client auth'],
  ['sslserver', 'server auth'],
  ['any', undefined],
] as const);
const DEPTH_MAX = 10;

const problemText = ({ subject }: Certificate, code: number, depth: number, text: string): string =>
  `${nameText(subject)}\nerror ${code} at ${depth} depth lookup: ${text}`;

function findProblem(
  process: Process,
  certificate: Certificate,
  trusted: readonly Certificate[],
  untrusted: readonly Certificate[],
  depth = 0,
): string | undefined {
  const { crypto, clock } = process;
  const problem = (code: number, text: string): string => problemText(certificate, code, depth, text);
  const isIssuer = (other: Certificate): boolean =>
    nameText(other.subject) === nameText(certificate.issuer) && crypto.isSignedBy(certificate, other);
  const isTrusted = trusted.some(({ der }) => isSameData(der, certificate.der));
  const issuer = [certificate, ...trusted, ...untrusted].find(isIssuer);
  if (!issuer)
    return isTrusted && depth > 0 ? problem(2, 'unable to get issuer certificate') : problem(20, 'unable to get local issuer certificate');
  const isRoot = issuer === certificate;
  if (isRoot && !isTrusted)
    return depth === 0 ? problem(18, 'self-signed certificate') : problem(19, 'self-signed certificate in certificate chain');
  // Accept a root without extensions as a CA, because an X.509 version 1 certificate has no way to say that it is one.
  if (depth > 0 && !certificate.isCa && !(isRoot && certificateExtensions(certificate).length === 0))
    return problem(79, 'invalid CA certificate');
  if (certificate.notAfterMs < clock.wallMs()) return problem(10, 'certificate has expired');
  if (certificate.notBeforeMs > clock.wallMs()) return problem(9, 'certificate is not yet valid');
  if (depth === DEPTH_MAX) return problem(22, 'certificate chain too long');
  return isRoot ? undefined : findProblem(process, issuer, trusted, untrusted, depth + 1);
}

export async function verify(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('verify', words, ['CAfile', 'untrusted', 'purpose'], ['verbose'], Infinity);
  const purpose = options.value('purpose') ?? 'any';
  if (!PURPOSES.has(purpose)) throw new OpensslError(`verify: the lab has the purposes ${[...PURPOSES.keys()].join(', ')}`);
  const usage = PURPOSES.get(purpose);
  const read = async (name: string): Promise<Certificate[]> =>
    (await Promise.all(options.values(name).map((path) => readCertificates(process, path)))).flat();
  const [trusted, untrusted] = [await read('CAfile'), await read('untrusted')];
  let status = 0;
  for (const path of options.operands.length > 0 ? options.operands : [undefined]) {
    const [leaf] = await readCertificates(process, path);
    const isSuitable = !usage || leaf.usages.length === 0 || leaf.usages.includes(usage);
    const problem =
      findProblem(process, leaf, trusted, untrusted) ??
      (isSuitable ? undefined : problemText(leaf, 26, 0, 'unsuitable certificate purpose'));
    if (problem === undefined) await process.stdout.write(`${path ?? 'stdin'}: OK\n`);
    else {
      await process.stderr.write(`${problem}\nerror ${path ?? 'stdin'}: verification failed\n`);
      status = 2;
    }
  }
  return status;
}
