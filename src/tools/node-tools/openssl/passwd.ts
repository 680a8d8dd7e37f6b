/** `openssl passwd` hashes passwords for the files that nginx's `auth_basic` and an Ingress read. */
import { md5Crypt, type Process, type Terminal } from '#host';
import { binaryString, encodeBase64 } from '#stdlib';
import { readPassword } from '#shell';
import { OpensslError, readInput, readOptions } from './command.ts';

const SALT_LENGTH = 8;
const PASSWORD_BYTES_MAX = 256;

async function askTwice(terminal: Terminal): Promise<string> {
  const password = await readPassword(terminal, 'Password: ');
  if (password !== (await readPassword(terminal, 'Verifying - Password: '))) throw new OpensslError('Verify failure');
  return password;
}

export async function passwd(process: Process, words: readonly string[]): Promise<number> {
  const options = readOptions('passwd', words, ['salt', 'in'], ['apr1', '1', '5', '6', 'aixmd5', 'stdin'], Infinity);
  const unsupported = ['5', '6', 'aixmd5'].find((name) => options.has(name));
  if (unsupported) throw new OpensslError(`passwd: the lab doesn't support -${unsupported}; use -apr1 or -1`);
  const isFromFile = options.has('stdin') || options.has('in');
  const given = isFromFile || options.operands.length > 0 || !process.terminal ? options.operands : [await askTwice(process.terminal)];
  if (isFromFile === given.length > 0)
    throw new OpensslError('passwd: give the password either at the prompt, as an argument, with -stdin or with -in');
  const lines = isFromFile ? (await readInput(process, options.value('in'), 'passwords')).match(/.*\n|.+/g) : given;
  for (const line of lines ?? []) {
    const password = binaryString(new TextEncoder().encode(line.replace(/\n$/, '')).subarray(0, PASSWORD_BYTES_MAX));
    const salt = options.value('salt') ?? encodeBase64(process.random.bytes(SALT_LENGTH)).replaceAll('+', '.');
    await process.stdout.write(
      `${md5Crypt(process.crypto, password, options.has('apr1') ? '$apr1$' : '$1$', salt.slice(0, SALT_LENGTH))}\n`,
    );
  }
  return 0;
}
