/** cat copies its inputs to standard output, and can number their lines and show invisible characters. */
import { caretNotation } from '#host';
import { binaryString } from '#stdlib';
import { applet } from '../../applet.ts';
import { readInputs, writeBinary } from './inputs.ts';

/** Shows control characters as `^X`, and bytes above 127 as `M-…`. */
const visible = (text: string): string =>
  text.replace(/[^\t\n -~]/g, (byte) => (byte > '\x7f' ? 'M-' : '') + caretNotation(String.fromCharCode(byte.charCodeAt(0) & 0x7f)));

const long = {
  number: 'n',
  'number-nonblank': 'b',
  'show-all': 'A',
  'show-ends': 'E',
  'show-tabs': 'T',
  'show-nonprinting': 'v',
  'squeeze-blank': 's',
};

export const cat = applet({ flags: 'nbAEeTtsuv', long, busybox: { flags: 'nbvteAu' } }, async (process, options) => {
  const has = (letters: string): boolean => [...letters].some((letter) => options.has(letter));
  const [isNumbered, showsEnds, showsTabs, showsControls] = [has('nb'), has('AEe'), has('ATt'), has('Aetv')];
  const isPlain = !has('nbAEeTtsv');
  const gap = process.isBusybox && showsControls ? '  ' : '\t';
  let line = 0;
  let [isLineStart, wasBlank] = [true, false];
  /** Formats a line or a part of one, because a read can end in the middle of a line. */
  const format = (piece: string): string => {
    const isBlank = isLineStart && piece === '\n';
    if (options.has('s') && isBlank && wasBlank) return '';
    const number = isNumbered && isLineStart && !(options.has('b') && isBlank) ? String(++line).padStart(6) + gap : '';
    [isLineStart, wasBlank] = [piece.endsWith('\n'), isBlank];
    let shown = showsControls ? visible(piece) : piece;
    if (showsEnds) shown = shown.replace('\r\n', '^M\n').replace('\n', '$$\n');
    return number + (showsTabs ? shown.replaceAll('\t', '^I') : shown);
  };
  return readInputs(process, options.operands, async ({ reader }) => {
    for (let chunk = await reader.read(); chunk; chunk = await reader.read())
      await (isPlain ? process.stdout.write(chunk) : writeBinary(process.stdout, binaryString(chunk).replace(/[^\n]*\n|[^\n]+/g, format)));
    if (process.isBusybox && isNumbered && !showsControls && !isLineStart) await process.stdout.write(format('\n'));
  });
});
