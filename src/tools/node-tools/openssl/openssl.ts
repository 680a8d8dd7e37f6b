/** openssl: keys, signing requests and certificates as administrators of a cluster make them; ciphers, PKCS #12 and servers are left out. */
import { readAll, type Process, type Program } from '#host';
import { withStdinFile } from '#shell';
import { encodeBase64 } from '#stdlib';
import { OpensslError, readInput, readOptions, writeOutput } from './command.ts';
import { ecparam, genpkey, genrsa, showKey } from './keys.ts';
import { passwd } from './passwd.ts';
import { req } from './requests.ts';
import { sClient } from './s-client.ts';
import { verify, x509 } from './x509.ts';

const hex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

const RANDOM_BYTES_MAX = 4 * 1024 ** 2;

/** rand -hex|-base64 BYTES. */
async function rand(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('rand', words, ['out'], ['hex', 'base64'], 1);
  const [count = '32'] = options.operands;
  if (!/^\d+$/.test(count)) throw new OpensslError(`rand: Can't parse "${count}" as a number`);
  if (Number(count) > RANDOM_BYTES_MAX) throw new OpensslError(`rand: the lab generates at most ${RANDOM_BYTES_MAX} bytes`);
  const bytes = process.random.bytes(Number(count));
  await writeOutput(process, options.value('out'), options.has('hex') ? `${hex(bytes)}\n` : `${encodeBase64(bytes)}\n`);
  return 0;
}

/** dgst -sha256 [FILE]. */
async function dgst(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('dgst', words, ['out'], ['sha256', 'r', 'hex'], Infinity);
  const [path] = options.operands;
  const text = path === undefined ? await readAll(process.stdin) : await readInput(process, path, 'file');
  await process.stdout.write(`SHA2-256(${path ?? 'stdin'})= ${hex(process.crypto.sha256(text))}\n`);
  return 0;
}

const version = async ({ stdout }: Process): Promise<number> => {
  await stdout.write('OpenSSL 3.0.16 11 Feb 2025 (Library: OpenSSL 3.0.16 11 Feb 2025)\n');
  return 0;
};

const commands: Readonly<Record<string, (process: Process, words: readonly string[]) => Promise<number>>> = Object.freeze({
  dgst,
  ec: showKey('ec'),
  ecparam,
  genpkey,
  genrsa,
  passwd,
  pkey: showKey('pkey'),
  rand,
  req,
  rsa: showKey('rsa'),
  s_client: sClient,
  sha256: dgst,
  verify,
  version,
  x509,
});

export const openssl: Program = withStdinFile(async (process) => {
  const [command = '', ...words] = process.argv;
  try {
    if (!Object.hasOwn(commands, command))
      throw new OpensslError(`Invalid command '${command}'; the lab has ${Object.keys(commands).join(', ')}.`);
    return await commands[command]!(process, words);
  } catch (error) {
    if (!(error instanceof OpensslError)) throw error;
    await process.stderr.write(`${error.message}\n`);
    return 1;
  }
});
