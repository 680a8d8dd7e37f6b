/** Shared code for openssl's commands: single-dash options, file input and output, and errors. */
import { FileError, fromPem, SIGNATURE_DIGESTS, toPem, type Process, type SignatureDigest } from '#host';
import { readBytes, resolvePath } from '#shell';

/** The largest value of -days, because a certificate's year can't exceed 9999. */
const DAYS_MAX = 2_900_000;

/** An expected failure. openssl prints its message to standard error and exits with 1. */
export class OpensslError extends Error {}

export interface Options {
  has(name: string): boolean;
  value(name: string): string | undefined;
  values(name: string): readonly string[];
  readonly operands: readonly string[];
}

/** Parses a command's options. `taking` lists the options that take a value. Throws for an unknown option or too many operands. */
export function readOptions(
  command: string,
  words: readonly string[],
  valueOptions: readonly string[],
  switches: readonly string[],
  operandsMax = 0,
): Options {
  const given = new Map<string, string[]>();
  const operands: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const name = words[at]!.replace(/^--?/, '');
    if (!words[at]!.startsWith('-')) operands.push(words[at]!);
    else if (valueOptions.includes(name)) {
      const value = words[++at];
      if (value === undefined) throw new OpensslError(`${command}: Option -${name} needs a value\n${command}: Use -help for summary.`);
      if (name === 'days' && !/^[-+]?\d+$/.test(value)) throw new OpensslError(`${command}: Can't parse "${value}" as a number`);
      if (name === 'days' && Math.abs(Number(value)) > DAYS_MAX) throw new OpensslError(`${command}: Value "${value}" is out of range`);
      if (/^(in|out)form$/.test(name) && !/^(pem|der)$/i.test(value))
        throw new OpensslError(`${command}: Invalid format "${value}" for option -${name}`);
      given.set(name, [...(given.get(name) ?? []), value]);
    } else if (switches.includes(name)) given.set(name, []);
    else throw new OpensslError(`${command}: Unknown option or cipher: ${name}\n${command}: Use -help for summary.`);
  }
  if (operands.length > operandsMax)
    throw new OpensslError(`${command}: Extra option: "${operands[operandsMax]!}"\n${command}: Use -help for summary.`);
  return { has: (name) => given.has(name), value: (name) => given.get(name)?.at(-1), values: (name) => given.get(name) ?? [], operands };
}

/** Reads a file, or standard input if no path is given. */
export async function readInputBytes({ files, cwd, stdin }: Process, path: string | undefined, what: string): Promise<Uint8Array> {
  if (path === undefined || path === '-') return readBytes(stdin);
  try {
    return files.readBytes(resolvePath(cwd, path));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const cause = `${error.message[0]!.toUpperCase()}${error.message.slice(1)}`;
    throw new OpensslError(`Could not open file or uri for loading ${what} from ${path}: ${cause}\nUnable to load ${what}`);
  }
}

/** Writes to `-out`, or to standard output. A file with a secret is readable only by its owner. */
export async function writeOutput(
  { files, cwd, stdout }: Process,
  path: string | undefined,
  text: string | Uint8Array,
  isSecret = false,
): Promise<void> {
  if (path === undefined || path === '-' || path === '/dev/stdout') return stdout.write(text);
  try {
    files.write(resolvePath(cwd, path), text, { mode: isSecret ? 0o600 : 0o644 });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new OpensslError(`Can't open "${path}" for writing, ${error.message[0]!.toUpperCase()}${error.message.slice(1)}`);
  }
}

export const readInput = async (process: Process, path: string | undefined, what: string): Promise<string> =>
  new TextDecoder().decode(await readInputBytes(process, path, what));

/** Reads a PEM or DER input as PEM, giving DER the block label `label`. Like OpenSSL 3, it detects the format and ignores -inform. */
export async function readPem(process: Process, path: string | undefined, what: string, label: string): Promise<string> {
  const bytes = await readInputBytes(process, path, what);
  const text = new TextDecoder().decode(bytes);
  return text.includes('-----BEGIN') ? text : toPem(label, bytes);
}

export const derOf = (pem: string): Uint8Array => fromPem(pem, '[A-Z ]+')[0]!;

/** Writes a command's report and then its PEM block, as -out, -outform and -noout say. */
export async function writeResult(process: Process, options: Options, pem: string, report: readonly string[] = []): Promise<void> {
  const block = options.has('noout') || pem === '' ? '' : options.value('outform')?.toLowerCase() === 'der' ? derOf(pem) : pem;
  const text = report.map((line) => `${line}\n`).join('');
  const output = typeof block === 'string' ? text + block : Uint8Array.of(...new TextEncoder().encode(text), ...block);
  if (output.length > 0) await writeOutput(process, options.value('out'), output, pem.includes('PRIVATE KEY'));
}

export function signatureDigest(options: Options, configured = 'default'): SignatureDigest {
  const wanted =
    ['md5', 'sha1', ...SIGNATURE_DIGESTS].find((name) => options.has(name)) ?? configured.toLowerCase().replace('default', 'sha256');
  const digest = SIGNATURE_DIGESTS.find((name) => name === wanted);
  if (!digest) throw new OpensslError(`The lab signs with ${SIGNATURE_DIGESTS.join(', ')}, and not with ${wanted}`);
  return digest;
}
