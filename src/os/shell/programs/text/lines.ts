/** tac, rev and paste rearrange lines, and tee copies them. */
import { BrokenPipeError, type ByteWriter } from '#host';
import { binaryString, hasRawBytes } from '#stdlib';
import { applet, UsageError, type Tool } from '../../applet.ts';
import { checkItemCount, memoryLimitedInput, ITEMS_MAX, readBytes } from '../../input.ts';
import { failureText } from '../../messages.ts';
import {
  binaryBlocks,
  binaryLines,
  fromBinary,
  InputError,
  lineEndOf,
  openInput,
  openOutput,
  orStdin,
  quoteName,
  readBinaryLines,
  readInputs,
  toBinary,
  warn,
  writeBinary,
} from './inputs.ts';

export const tac = applet(
  { flags: 'br', ignored: 'r', values: 's', long: { before: 'b', separator: 's' }, busybox: {} },
  (process, options) =>
    readInputs(process, options.operands, async ({ reader }) => {
      const separator = toBinary(options.value('s') ?? '\n') || '\0';
      const parts = binaryString(await readBytes(memoryLimitedInput(reader))).split(separator, ITEMS_MAX + 2);
      checkItemCount(parts.length - 1);
      const records = parts.map((part, at) =>
        options.has('b') ? (at > 0 ? separator : '') + part : part + (at < parts.length - 1 ? separator : ''),
      );
      await writeBinary(process.stdout, records.reverse().join(''));
    }),
);

export const rev = applet({}, (process, options) =>
  readInputs(process, options.operands, async ({ name, reader }) => {
    let count = 0;
    for await (const [block, end] of binaryBlocks(reader)) {
      const lines = block.map(fromBinary);
      const invalid = process.isBusybox ? -1 : lines.findIndex(hasRawBytes);
      const valid = invalid < 0 ? lines : lines.slice(0, invalid);
      await process.stdout.write(valid.map((line) => (hasRawBytes(line) ? line : [...line].reverse().join('')) + end).join(''));
      count += valid.length;
      if (invalid >= 0)
        throw new InputError(`${name === '-' ? 'stdin' : name}: ${count}: Invalid or incomplete multibyte or wide character`, false);
    }
  }),
);

const DELIMITER_ESCAPES: Readonly<Record<string, string>> = { 0: '', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

function parseDelimiters({ isBusybox }: Tool, list: string): string[] {
  if (isBusybox && list === '') throw new UsageError("-d '' is not supported");
  const parts = toBinary(list).match(/\\?./gs) ?? [''];
  if (!isBusybox && parts.at(-1) === '\\') throw new UsageError(`delimiter list ends with an unescaped backslash: ${list}`);
  return parts.map((part) => (part.length < 2 ? part : (DELIMITER_ESCAPES[part[1]!] ?? part[1]!)));
}

export const paste = applet(
  { flags: 'sz', values: 'd', long: { serial: 's', delimiters: 'd', 'zero-terminated': 'z' }, busybox: { flags: 's', values: 'd' } },
  async (process, options) => {
    const [delimiters, end] = [parseDelimiters(process, options.value('d') ?? '\t'), lineEndOf(options)];
    const print = (cells: readonly (string | undefined)[], ending = end): Promise<void> =>
      writeBinary(
        process.stdout,
        cells.map((cell = '', at) => (at === 0 ? cell : delimiters[(at - 1) % delimiters.length]! + cell)).join('') + ending,
      );
    if (process.isBusybox) for (const name of options.operands) openInput(process, name);
    if (options.has('s'))
      return readInputs(
        process,
        options.operands,
        async ({ reader }) => {
          const lines = await readBinaryLines(reader, end);
          if (lines.length > 0 || !process.isBusybox) await print(lines);
        },
        { usesDirectories: true },
      );
    // If `-` is given several times, those columns take turns reading lines from standard input.
    const shared = binaryLines(process.stdin, end);
    const columns: (typeof shared | undefined)[] = [];
    for (const name of orStdin(options.operands)) {
      try {
        columns.push(name === '-' ? shared : binaryLines(openInput(process, name), end));
      } catch (error) {
        if (!(error instanceof InputError && error.isDirectory)) throw error;
        await warn(process, error.message);
        columns.push(undefined);
      }
    }
    // BusyBox leaves out a column that has ended, together with the delimiter or newline after it.
    const dropsColumns = process.isBusybox && !process.mayBeGnu;
    for (;;) {
      const row: (string | undefined)[] = [];
      for (const column of columns) row.push((await column?.next())?.value);
      if (row.every((cell) => cell === undefined)) return Number(columns.includes(undefined));
      const kept = row.filter((cell, at) => !dropsColumns || cell !== undefined || at === row.length - 1);
      await print(kept, dropsColumns && row.at(-1) === undefined ? '' : end);
    }
  },
);

/** The tee program. A failing output doesn't stop the others, except that a closed pipe ends tee unless `-p` is given. */
export const tee = applet(
  { flags: 'aip', long: { append: 'a', 'ignore-interrupts': 'i' }, busybox: { flags: 'ai' } },
  async (process, options) => {
    if (options.has('i')) process.onSignal('INT', () => undefined);
    let status = 0;
    const report = (name: string, error: unknown): Promise<void> => {
      status = 1;
      return warn(process, `${process.isBusybox ? name : quoteName(name)}: ${failureText(error)}`);
    };
    const { progress } = process;
    const appends = options.has('a') || progress?.has('continuous') === true || progress?.has('repeated') === true;
    progress?.mark('continuous');
    const outputs = new Set<{ name: string; writer: ByteWriter }>([{ name: 'standard output', writer: process.stdout }]);
    for (const name of options.operands) {
      // Skip a file that is named twice. The lab's writers always append, so it would get everything twice.
      if (!options.has('a') && [...outputs].some((output) => output.name === name && output.writer !== process.stdout)) continue;
      try {
        outputs.add({ name, writer: openOutput(process, process.isBusybox && name === '-' ? undefined : name, appends) });
      } catch (error) {
        await report(name, error);
      }
    }
    while (outputs.size > 0) {
      const chunk = await process.stdin.read();
      if (!chunk) break;
      for (const output of outputs) {
        try {
          await output.writer.write(chunk);
        } catch (error) {
          if (!(error instanceof BrokenPipeError && options.has('p'))) await report(output.name, error);
          outputs.delete(output);
        }
      }
    }
    return status;
  },
);
