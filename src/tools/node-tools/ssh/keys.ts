/** Writes and reads keys in OpenSSH's formats (RFC 4253 and PROTOCOL.key), without passphrases. A public key is the line of a .pub file. */
import { fromPem, isRsa, PemError, readDer, type Process } from '#host';
import { concatBytes, decodeBase64Url, encodeBase64 } from '#stdlib';
import { keyInLine } from './access.ts';
import { userPath } from './command.ts';

export const KEY_TYPES: readonly string[] = ['rsa', 'ecdsa', 'ed25519'];
export const LABEL = 'OPENSSH PRIVATE KEY';
const MAGIC = 'openssh-key-v1\0';
export const BLOCK_BYTES = 8;

type Field = Uint8Array | string;

const bytesOf = (field: Field): Uint8Array => (typeof field === 'string' ? new TextEncoder().encode(field) : field);
const textOf = (bytes: Uint8Array | undefined): string => (bytes ? new TextDecoder().decode(bytes) : '');
const uint32 = (value: number): Uint8Array => Uint8Array.of(value >> 24, value >> 16, value >> 8, value);
export const pack = (...fields: readonly Field[]): Uint8Array =>
  concatBytes(fields.map(bytesOf).flatMap((bytes) => [uint32(bytes.length), bytes]));
export const integersOf = (key: Uint8Array): Uint8Array[] => readDer(readDer(key)[0]!.content).map(({ content }) => content);

/** Splits bytes into length-prefixed fields. It stops at the first field that doesn't fit, such as padding. */
function unpack(bytes: Uint8Array): Uint8Array[] {
  const fields: Uint8Array[] = [];
  for (let at = 0; at + 4 <= bytes.length;) {
    const end = at + 4 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(at);
    if (end <= bytes.length) fields.push(bytes.subarray(at + 4, end));
    at = end;
  }
  return fields;
}

export const unencryptedHeader = (): Uint8Array => concatBytes([bytesOf(MAGIC), pack('none', 'none', ''), uint32(1)]);
export const lineOf = (blob: Uint8Array, comment = ''): string => `${textOf(unpack(blob)[0])} ${encodeBase64(blob)} ${comment}`.trim();
export const blobOf = (key: Uint8Array): Uint8Array =>
  isRsa(key) ? pack('ssh-rsa', ...integersOf(key).reverse()) : pack('ecdsa-sha2-nistp256', 'nistp256', key);

export const publicKeyLine = (publicKey: Uint8Array): string => lineOf(blobOf(publicKey));

/** Returns the public key line for a private key, or undefined if the text isn't a private key. */
export function publicKeyLineOfPem({ crypto }: Process, pem: string): string | undefined {
  try {
    const [bytes] = fromPem(pem, LABEL);
    if (!bytes) return publicKeyLine(crypto.keyFromPem(pem).publicKey);
    const [blob, body] = unpack(bytes.subarray(unencryptedHeader().length));
    return blob && body && lineOf(blob, textOf(unpack(body.subarray(BLOCK_BYTES)).at(-1)));
  } catch (error) {
    if (error instanceof PemError) return undefined;
    throw error;
  }
}

/** Returns the public half of a private key file, or prints why the file can't be used. */
export async function loadIdentity(process: Process, name: string): Promise<string | undefined> {
  const { files, stderr } = process;
  const path = userPath(process, name);
  const stat = files.stat(path);
  const line = stat?.kind === 'file' ? publicKeyLineOfPem(process, files.readText(path)) : undefined;
  if (!stat) await stderr.write(`Warning: Identity file ${name} not accessible: No such file or directory.\n`);
  else if (stat.mode & 0o077)
    await stderr.write(
      `Permissions 0${stat.mode.toString(8)} for '${name}' are too open.\nThis private key will be ignored.\nLoad key "${name}": bad permissions\n`,
    );
  else if (line === undefined) await stderr.write(`Load key "${name}": invalid format\n`);
  else return line;
  return undefined;
}

export const defaultIdentities = (process: Process, suffix = ''): string[] =>
  KEY_TYPES.map((type) => userPath(process, `~/.ssh/id_${type}${suffix}`)).filter((path) => process.files.stat(path));

export const commentOf = (line: string): string => /\sAAAA\S+\s+(.+)/.exec(line)?.[1] ?? 'no comment';

/** Returns a line such as `256 SHA256:… root@server (ED25519)`. */
export function describeKey({ crypto }: Process, line: string): string {
  const blob = decodeBase64Url((keyInLine(line) ?? '').replace(/=+$/, '')) ?? new Uint8Array();
  const [name, , modulus] = unpack(blob);
  const type = KEY_TYPES.find((each) => textOf(name).includes(each)) ?? 'unknown';
  const bits = type === 'rsa' && modulus ? (modulus.length - 1) * 8 : 256;
  return `${bits} SHA256:${encodeBase64(crypto.sha256(blob)).replace(/=+$/, '')} ${commentOf(line)} (${type.toUpperCase()})`;
}
