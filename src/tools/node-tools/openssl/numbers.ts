/** Formats long numbers in hexadecimal, and chooses a certificate's serial number from an option or from the CA's serial file. */
import type { Process } from '#host';
import { resolvePath } from '#shell';
import { OpensslError, readInput, writeOutput, type Options } from './command.ts';

const SERIAL_BYTES = 20;

/** Returns text such as `0A:FF`. */
export const hexPairs = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0').toUpperCase()).join(':');

export function bytesOfNumber(value: bigint): Uint8Array {
  const digits = value.toString(16);
  return Uint8Array.from((digits.length % 2 ? `0${digits}` : digits).match(/../g)!, (pair) => Number.parseInt(pair, 16));
}

function parseSerial(text: string, problem: string): bigint {
  if (!/^(\d{1,100}|0x[\da-f]{1,100})$/i.test(text)) throw new OpensslError(problem);
  return BigInt(text);
}

/** Returns the serial number of a new certificate, and records it in the serial file if one is in use. */
export async function nextSerial(process: Process, options: Options): Promise<Uint8Array> {
  const given = options.value('set_serial');
  if (given !== undefined) return bytesOfNumber(parseSerial(given, `Invalid serial number: ${given}`));
  let serial = process.random.bytes(SERIAL_BYTES);
  serial[0] = serial[0]! >> 1 || 1;
  const path = options.value('CAserial') ?? options.value('CA')?.replace(/(\.[^./]*)?$/, '.srl');
  if (path === undefined) return serial;
  const creates = options.has('CAcreateserial');
  if (process.files.stat(resolvePath(process.cwd, path)) || (options.has('CAserial') && !creates)) {
    const last = await readInput(process, path, 'serial number');
    serial = bytesOfNumber(parseSerial(`0x${last.trim()}`, `Unable to load number from ${path}`) + 1n);
  } else if (!creates) return serial;
  await writeOutput(process, path, `${hexPairs(serial).replaceAll(':', '')}\n`);
  return serial;
}
