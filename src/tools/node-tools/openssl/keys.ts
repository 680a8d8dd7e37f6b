/** openssl genrsa, genpkey, ecparam, rsa, ec and pkey generate keys, print them and extract public keys. */
import { der, derInteger, isRsa, readDer, TAG, toPem, type PrivateKey, type Process } from '#host';
import { modulusText, publicKeyLines } from './certificate-text.ts';
import { derOf, OpensslError, readOptions, readPem, writeOutput, writeResult, type Options } from './command.ts';

const BITS: readonly number[] = [1024, 2048, 3072, 4096];
const CURVE_NAMES: readonly string[] = ['prime256v1', 'secp256r1', 'P-256'];

/** Generates a key. `kind` is `rsa:2048`, `ec` or a number of bits. */
export async function newKey(process: Process, kind: string, options: Options, defaultBits = '2048'): Promise<PrivateKey> {
  const { crypto } = process;
  let size = kind.replace(/^rsa:?/i, '') || defaultBits;
  for (const setting of options.values('pkeyopt')) {
    const [name, value = ''] = setting.split(':');
    if (name === 'rsa_keygen_bits') size = value;
    else if (!(name === 'ec_paramgen_curve' && CURVE_NAMES.includes(value)) && setting !== 'ec_param_enc:named_curve')
      throw new OpensslError(`The lab has RSA and P-256 keys, and doesn't support -pkeyopt ${setting}`);
  }
  if (/^ec(:|$)/i.test(kind)) return crypto.generateKey();
  const bits = Number(size);
  if (!BITS.includes(bits)) throw new OpensslError(`RSA keys have ${BITS.join(', ')} bits here, not ${size}`);
  return crypto.generateRsaKeyInTurns(bits, () => process.yield());
}

/** Wraps a DER private key in PEM. The type of its second field identifies the format. */
function labeled(bytes: Uint8Array): string {
  const { tag } = readDer(readDer(bytes)[0]!.content)[1]!;
  return toPem(`${tag === TAG.integer ? 'RSA ' : tag === TAG.octetString ? 'EC ' : ''}PRIVATE KEY`, bytes);
}

/** Encodes a private key as PEM: PKCS #8 by default, or with `isTraditional`, PKCS #1 for RSA and SEC 1 for EC. */
export function privateKeyPem({ crypto }: Process, key: PrivateKey, isTraditional = false): string {
  if (isRsa(key.secret)) return isTraditional ? toPem('RSA PRIVATE KEY', key.secret) : crypto.keyToPem(key);
  if (isTraditional) return crypto.keyToPem(key);
  const [algorithm] = readDer(readDer(derOf(crypto.publicKeyToPem(key.publicKey)))[0]!.content);
  return toPem(
    'PRIVATE KEY',
    der(TAG.sequence, derInteger(Uint8Array.of(0)), algorithm!.whole, der(TAG.octetString, derOf(crypto.keyToPem(key)))),
  );
}

async function readPublicKey(process: Process, path: string | undefined): Promise<Uint8Array> {
  const text = await readPem(process, path, 'public key', 'PUBLIC KEY');
  try {
    return process.crypto.publicKeyFromPem(text);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Could not read public key from ${path ?? '<stdin>'}`);
  }
}

export async function readKey(process: Process, path: string | undefined): Promise<PrivateKey> {
  const text = await readPem(process, path, 'private key', 'DER');
  try {
    return process.crypto.keyFromPem(text.startsWith('-----BEGIN DER') ? labeled(derOf(text)) : text);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new OpensslError(`Could not read private key from ${path ?? '<stdin>'}`);
  }
}

/** genrsa [-out FILE] [BITS]. */
export async function genrsa(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('genrsa', words, ['out', 'passout'], ['traditional', 'aes256', 'des3', 'f4'], 1);
  if (options.has('aes256') || options.has('des3'))
    throw new OpensslError('genrsa: keys with a passphrase cannot be used by the programs of the lab; leave the cipher out');
  if (options.operands[0] === '') throw new OpensslError('genrsa: Can\'t parse "" as a number');
  const key = await newKey(process, options.operands[0] ?? '2048', options);
  await writeResult(process, options, privateKeyPem(process, key, options.has('traditional')));
  return 0;
}

/** genpkey -algorithm RSA|EC [-pkeyopt rsa_keygen_bits:2048] [-out FILE]. */
export async function genpkey(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('genpkey', words, ['algorithm', 'pkeyopt', 'out', 'outform'], ['quiet']);
  const algorithm = options.value('algorithm') ?? '';
  if (!/^(rsa|ec)$/i.test(algorithm)) throw new OpensslError(`genpkey: the lab has keys of RSA and EC (P-256), not ${algorithm || 'none'}`);
  await writeResult(process, options, privateKeyPem(process, await newKey(process, algorithm, options)));
  return 0;
}

/** ecparam -name prime256v1 -genkey [-noout] [-out FILE]. */
export async function ecparam(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('ecparam', words, ['name', 'out'], ['genkey', 'noout']);
  const name = options.value('name') ?? '';
  if (!CURVE_NAMES.includes(name)) throw new OpensslError(`ecparam: the lab has the curve prime256v1 alone, not ${name || 'none'}`);
  const parameters = options.has('noout') ? '' : '-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n';
  const key = options.has('genkey') ? process.crypto.keyToPem(process.crypto.generateKey()) : '';
  await writeOutput(process, options.value('out'), parameters + key, true);
  return 0;
}

/**
 * Creates the `rsa`, `ec` or `pkey` command. Each accepts both key types, because guides run `openssl rsa` on kubeadm's CA key, which is
 * ECDSA in the lab.
 */
export const showKey =
  (name: 'rsa' | 'ec' | 'pkey') =>
  async (process: Process, words: readonly string[]): Promise<number> => {
    const options = readOptions(
      name,
      words,
      ['in', 'out', 'inform', 'outform', 'passin'],
      ['pubout', 'pubin', 'noout', 'check', 'modulus', 'text', 'traditional'],
    );
    const { crypto, stderr } = process;
    const key = options.has('pubin') ? undefined : await readKey(process, options.value('in'));
    const publicKey = key?.publicKey ?? (await readPublicKey(process, options.value('in')));
    const report = options.has('text') ? publicKeyLines(publicKey) : [];
    if (key && options.has('text')) await stderr.write("Warning: the lab's -text shows only the public half of a key\n");
    if (options.has('modulus')) report.push(modulusText(publicKey));
    if (options.has('check')) {
      if (!key) throw new OpensslError('Only private keys can be checked');
      if (!crypto.verify(publicKey, crypto.sign(key, publicKey), publicKey))
        throw new OpensslError(name === 'rsa' ? 'RSA key not ok' : 'Key is invalid');
      report.push(name === 'rsa' ? 'RSA key ok' : 'Key is valid');
    }
    if (name !== 'pkey' && !options.has('noout')) await stderr.write(`writing ${name.toUpperCase()} key\n`);
    const isTraditional = name === 'ec' || options.has('traditional') || (name === 'pkey' && /der/i.test(options.value('outform') ?? ''));
    const pem = key && !options.has('pubout') ? privateKeyPem(process, key, isTraditional) : crypto.publicKeyToPem(publicKey);
    await writeResult(process, options, pem, report);
    return 0;
  };
