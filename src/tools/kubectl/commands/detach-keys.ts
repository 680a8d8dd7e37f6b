/** The key sequence that ends an attached session and leaves the container running. */
import type { ByteReader } from '#host';
import { defineFlag } from '../common-flags.ts';
import { CommandError } from '../errors.ts';

const DEFAULT_KEYS = 'ctrl-p,ctrl-q';
const DELETE = 0x7f;
const CONTROL_MASK = 0x1f;

export const detachKeysFlag = defineFlag(
  'detach-keys',
  'string',
  'The keys that leave a terminal session without stopping the container.',
  {
    initial: DEFAULT_KEYS,
    since: 'detachKeys',
  },
);

function byteOf(key: string): number {
  if (key === 'DEL') return DELETE;
  if (/^ctrl-[a-z@[\\\]^_]$/.test(key)) return key.charCodeAt(key.length - 1) & CONTROL_MASK;
  if (key.length === 1 && key.charCodeAt(0) <= DELETE) return key.charCodeAt(0);
  throw new CommandError(`could not bind detach keys: Unknown character: '${key}'`);
}

/**
 * Returns a reader that ends when `keys` are typed. It holds back the start of the sequence until another key shows that it was ordinary
 * input. Throws CommandError for an unknown key name.
 */
export function endingAtKeys(input: ByteReader, keys: string): ByteReader {
  const sequence = (keys || DEFAULT_KEYS).split(',').map(byteOf);
  let matched = 0;
  const isDetached = (): boolean => matched === sequence.length;
  const filter = (chunk: Uint8Array): Uint8Array => {
    const passed: number[] = [];
    for (const byte of chunk) {
      if (isDetached()) break;
      if (byte === sequence[matched]) matched++;
      else {
        passed.push(...sequence.slice(0, matched), byte);
        matched = 0;
      }
    }
    return Uint8Array.from(passed);
  };
  return {
    terminal: input.terminal,
    cancel: () => input.cancel(),
    async read(signal) {
      while (!isDetached()) {
        const chunk = await input.read(signal);
        const passed = chunk && filter(chunk);
        if (!passed || passed.length > 0) return passed;
      }
      return undefined;
    },
  };
}
