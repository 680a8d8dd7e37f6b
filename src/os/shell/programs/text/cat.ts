/** cat: files or standard input to standard output; -n, -b, -A, -e, -E, -T, -s, -v. */
import { caretNotation } from '#host';
import { applet, cannotOpen, forEachInput } from '../../applet.ts';
import { tryStat } from '../../io.ts';
import { resolvePath } from '../../paths.ts';

/** Control characters as `^X`, bytes above 127 as `M-…`. */
const visible = (text: string): string =>
  // eslint-disable-next-line no-control-regex -- they are what is looked for
  text.replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, caretNotation);

const LONG = { number: 'n', 'number-nonblank': 'b', 'show-all': 'A', 'show-ends': 'E', 'show-tabs': 'T', 'squeeze-blank': 's' } as const;

/** cat */
export const cat = applet({ flags: 'nbAEeTtsuv', long: LONG }, async (process, options) => {
  const has = (letters: string): boolean => [...letters].some((letter) => options.has(letter));
  const [numbered, ends, tabs, control] = [has('nb'), has('AEe'), has('ATt'), has('Aetv')];
  let line = 0;
  let [isLineStart, wasBlank] = [true, false];
  /** A piece is a line, or a part of one. */
  const format = (piece: string): string => {
    const isBlank = isLineStart && piece === '\n';
    if (options.has('s') && isBlank && wasBlank) return '';
    const number = numbered && isLineStart && !(options.has('b') && isBlank) ? `${String(++line).padStart(6)}\t` : '';
    [isLineStart, wasBlank] = [piece.endsWith('\n'), isBlank];
    const shown = (control ? visible(piece) : piece).replace('\n', ends ? '$$\n' : '\n');
    return number + (tabs ? shown.replaceAll('\t', '^I') : shown);
  };
  return forEachInput(
    process,
    options.operands,
    async ({ reader }) => {
      if (!numbered && !ends && !tabs && !control && !options.has('s')) {
        for (let chunk = await reader.read(); chunk; chunk = await reader.read()) await process.stdout.write(chunk);
        return;
      }
      const decoder = new TextDecoder();
      for (let chunk = await reader.read(); chunk; chunk = await reader.read())
        await process.stdout.write(decoder.decode(chunk, { stream: true }).replace(/[^\n]*\n|[^\n]+/g, format));
    },
    1,
    (operand, isBusybox) =>
      isBusybox && tryStat(process.files, resolvePath(process.cwd, operand))?.kind === 'directory'
        ? 'read error'
        : cannotOpen(operand, isBusybox),
  );
});
