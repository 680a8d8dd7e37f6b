/** base64 encodes and decodes. If the input is invalid, it still prints what it decoded up to that point. */
import { binaryString, encodeBase64 } from '#stdlib';
import { applet, UsageError } from '../../applet.ts';
import { readBytes } from '../../input.ts';
import { checkOperands, countsOf } from './arguments.ts';
import { openInput, writeBinary } from './inputs.ts';

/**
 * Decodes base64, which may be several padded texts in a row. With `keepsIncomplete`, it also decodes an incomplete last group, as GNU
 * does.
 */
function decode(text: string, keepsIncomplete: boolean): { binary: string; isValid: boolean } {
  let [binary, length] = ['', 0];
  for (const [whole, digits = '', padding = ''] of text.matchAll(/([A-Za-z\d+/]+)(={0,2})/gy)) {
    const rest = digits.length % 4;
    const isComplete = padding.length === (4 - rest) % 4;
    binary += atob(isComplete || (keepsIncomplete && rest > 1) ? digits : digits.slice(0, digits.length - rest));
    if (!isComplete) break;
    length += whole.length;
  }
  return { binary, isValid: length === text.length };
}

export const base64 = applet(
  {
    flags: 'di',
    values: 'w',
    long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' },
    abbreviations: true,
    busybox: { flags: 'di', values: 'w' },
  },
  async (process, options) => {
    const width = countsOf(process, options)('w', 'invalid wrap size') ?? 76;
    checkOperands(process, options, 0, 1);
    const bytes = await readBytes(openInput(process, options.operands[0] ?? '-'));
    if (options.has('d')) {
      const ignored = options.has('i') || process.isBusybox ? /[^A-Za-z\d+/=]/g : /\n/g;
      const given = binaryString(bytes).replace(ignored, '');
      const { binary, isValid } = decode(given, !process.isBusybox || process.mayBeGnu === true);
      await writeBinary(process.stdout, binary);
      if (!isValid) throw new UsageError(process.isBusybox ? 'truncated input' : 'invalid input');
      return 0;
    }
    const text = encodeBase64(bytes);
    let wrapped = '';
    for (let at = 0; width > 0 && at < text.length; at += width) wrapped += `${text.slice(at, at + width)}\n`;
    await process.stdout.write(width > 0 ? wrapped : text);
    return 0;
  },
);
