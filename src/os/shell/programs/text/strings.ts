/** strings prints the runs of printable characters in a file. It always scans the whole file, as with `-a`. */
import { binaryString } from '#stdlib';
import { applet, MisuseError, UsageError } from '../../applet.ts';
import { readBytes } from '../../input.ts';
import { countsOf } from './arguments.ts';
import { inRadix } from './dump.ts';
import { readInputs } from './inputs.ts';

export const strings = applet({ flags: 'afo', values: 'nt', numberLetter: 'n' }, (process, options) => {
  const length = countsOf(process, options)('n', 'invalid integer argument %s', { min: process.isBusybox ? 1 : -Infinity }) ?? 4;
  if (length < 1) throw new UsageError(`invalid minimum string length ${length}`);
  if (options.values('t').some((text) => !/^[dox]$/.test(text))) throw new MisuseError('');
  // In GNU strings, `-` doesn't mean standard input. It's another name for `-a`, so drop it.
  const names = options.operands.filter((name) => process.isBusybox || name !== '-');
  if (names.length === 0 && options.operands.length > 0) throw new MisuseError('');
  const radix = (process.isBusybox ? options.value('t') : options.last('o', 't')?.value) || (options.has('o') && 'o');
  return readInputs(process, names, async ({ name, reader }) => {
    const label = options.has('f') ? `${name === '-' ? '{standard input}' : name}: ` : '';
    let text = '';
    for (const { 0: run, index } of binaryString(await readBytes(reader)).matchAll(/[\t -~]+/g))
      if (run.length >= length) text += `${label}${radix ? `${inRadix(index, radix).padStart(7)} ` : ''}${run}\n`;
    await process.stdout.write(text);
  });
});
