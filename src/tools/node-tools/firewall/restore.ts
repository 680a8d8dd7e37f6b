/** Parses the output of iptables-save. It skips the rules for individual Services, because in the lab only kube-proxy can write those. */
import type { Process } from '#host';
import { UsageError } from '#shell';
import { readCommand } from './command-line.ts';
import { isServiceChain, tableNamed } from './tables.ts';
import { Transaction } from './transaction.ts';

interface Section {
  readonly table: string;
  readonly transaction: Transaction;
  hasServiceRules: boolean;
}

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/"((?:[^"\\]|\\.)*)"|\S+/g)].map(([word, quoted]) => quoted?.replace(/\\(.)/g, '$1') ?? word);

const run = ({ table, transaction }: Section, ...words: string[]): Promise<void> => transaction.add(readCommand(words, table));

async function begin(process: Process, table: string, flushes: boolean): Promise<Section> {
  const { builtIn } = tableNamed(process, table);
  const section = { table, transaction: new Transaction(process), hasServiceRules: false };
  if (flushes && table === 'filter')
    for (const words of [['-F'], ['-X'], ...builtIn.map((chain) => ['-P', chain, 'ACCEPT'])]) await run(section, ...words);
  return section;
}

async function readLine(section: Section, line: string): Promise<void> {
  const words = wordsOf(line.replace(/^\[\d+:\d+\]/, ''));
  const [first = '', second = '-'] = words;
  const isServiceLine = section.table === 'filter' ? first === '-A' && isServiceChain(second) : /(^:|-[Aj] )KUBE-/.test(line);
  if (isServiceLine) section.hasServiceRules = true;
  else if (!first.startsWith(':')) await run(section, ...words);
  else if (second !== '-') await run(section, '-P', first.slice(1), second);
  else await run(section, section.transaction.hasChain(first.slice(1)) ? '-F' : '-N', first.slice(1));
}

function atLine(number: number, { message, exitCode }: UsageError): UsageError {
  return new UsageError(
    exitCode === 1 ? `line ${number} failed${message && `: ${message}`}` : `${message}\nError occurred at line: ${number}`,
    exitCode,
  );
}

/**
 * Parses the text into one uncommitted transaction per table. With `flushes`, the text replaces the existing rules instead of adding to
 * them. Throws UsageError.
 */
export async function readSaved(process: Process, text: string, flushes: boolean): Promise<Section[]> {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => line.trim());
  const sections: Section[] = [];
  let open: Section | undefined;
  for (const [at, line] of lines.entries()) {
    if (line === '' || line.startsWith('#')) continue;
    try {
      if (!open && !line.startsWith('*')) throw new UsageError('');
      if (!open) open = await begin(process, line.slice(1), flushes);
      else if (line !== 'COMMIT') await readLine(open, line);
      else {
        if (open.hasServiceRules) open.transaction.keepServiceRules();
        else if (flushes && open.table === 'nat') await run(open, '-F');
        sections.push(open);
        open = undefined;
      }
    } catch (error) {
      throw error instanceof UsageError ? atLine(at + 1, error) : error;
    }
  }
  if (open) throw new UsageError(`COMMIT expected at line ${lines.length + 1}`);
  return sections;
}
