/** wc: counts lines, words, characters and bytes. */
import { characterWidth, createStreamDecoder, hasRawBytes } from '#stdlib';
import { applet, type Input, type Tool } from '../../applet.ts';
import { tryStat } from '../../io.ts';
import { resolvePath } from '../../paths.ts';
import { orStdin, readInputs } from './inputs.ts';

const KINDS = ['l', 'w', 'm', 'c', 'L'] as const;
type Counts = Record<(typeof KINDS)[number], number>;

const NEWLINE = 10;

/** Counts one input. Only a printable character starts a word or has a width, and BusyBox considers only ASCII printable. */
async function countsOf({ isBusybox }: Tool, { reader }: Input, needsCharacters: boolean): Promise<Counts> {
  const counts: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 };
  const decode = createStreamDecoder();
  let [isInWord, column] = [false, 0];
  const add = (character: string): void => {
    const isAscii = character < '\x7f';
    if (isAscii || isBusybox || !hasRawBytes(character)) counts.m++;
    if (character >= '\t' && character <= '\r') {
      column = character === '\t' ? column + 8 - (column % 8) : character === '\v' ? column : 0;
      isInWord = false;
    } else if (isAscii ? character >= ' ' : !isBusybox && !/[\p{Cc}\p{Cs}]/u.test(character)) {
      const isSpace = isAscii ? character === ' ' : /\p{Zs}/u.test(character);
      if (!isSpace && !isInWord) counts.w++;
      isInWord = !isSpace;
      column += characterWidth(character);
    }
    counts.L = Math.max(counts.L, column);
  };
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) {
    counts.c += chunk.length;
    for (let at = 0; at < chunk.length; at++) if (chunk[at] === NEWLINE) counts.l++;
    if (needsCharacters) for (const character of decode(chunk)) add(character);
  }
  return counts;
}

/** Returns wc's column width. As in coreutils, it fits the total size of all files, and is at least 7 if a size is unknown. */
function widthOf(process: Tool, operands: readonly string[], columns: number): number {
  if (columns === 1 && operands.length < 2) return 1;
  const sizes = orStdin(operands).map((name) => {
    if (name === '-') return process.stdin.fileBytes;
    const stat = tryStat(process.files, resolvePath(process.cwd, name));
    return stat?.kind === 'directory' ? undefined : (stat?.sizeBytes ?? 0);
  });
  const total = sizes.reduce((sum: number, size = 0) => sum + size, 0);
  return Math.max(String(total).length, sizes.includes(undefined) ? 7 : 1);
}

export const wc = applet(
  { flags: 'lwcmL', long: { lines: 'l', words: 'w', bytes: 'c', chars: 'm', 'max-line-length': 'L' }, busybox: { flags: 'lwcmL' } },
  async (process, options) => {
    const { operands } = options;
    const given = KINDS.filter((kind) => options.has(kind));
    const kinds = given.length ? given : (['l', 'w', 'c'] as const);
    const width = process.isBusybox ? (kinds.length === 1 && operands.length < 2 ? 1 : 9) : widthOf(process, operands, kinds.length);
    const print = (counts: Counts, name: string): Promise<void> =>
      process.stdout.write(`${kinds.map((kind) => String(counts[kind]).padStart(width)).join(' ')}${name ? ` ${name}` : ''}\n`);
    const total: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 };
    const status = await readInputs(
      process,
      operands,
      async (input) => {
        const counts = await countsOf(
          process,
          input,
          kinds.some((kind) => 'wmL'.includes(kind)),
        );
        for (const kind of KINDS) total[kind] = kind === 'L' ? Math.max(total.L, counts.L) : total[kind] + counts[kind];
        await print(counts, operands.length ? input.name : '');
      },
      { usesDirectories: true },
    );
    if (operands.length > 1) await print(total, 'total');
    return status;
  },
);
