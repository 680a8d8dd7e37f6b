/** What has happened on a page, and the line with which `tabernetes check` says so. A scenario counts as one page. */
import type { Cure } from './cure.ts';

export interface Remark {
  readonly line: number;
  /** The file that has the line, if it isn't the page itself. */
  readonly file?: string;
  /** One line, without a period at its end. */
  readonly message: string;
}

/** A failure. It has also been reported as a finding of this level, so that verdicts and the exit code agree. */
export interface Stop extends Remark {
  readonly level: 'error' | 'warning';
  /** What the lab lacks at that line. */
  readonly gap?: string | undefined;
}

export interface Verdict {
  /** The page's path in the course's folder. */
  readonly path: string;
  readonly stops: Stop[];
  /** Why the result isn't confirmed, the most important first. A doubt never fails the check. */
  readonly doubts: Remark[];
  readonly remarks: Remark[];
  readonly cures: Cure[];
}

export const emptyVerdict = (path: string): Verdict => ({ path, stops: [], doubts: [], remarks: [], cures: [] });

const REMARKS_SHOWN = 2;
/** How much of each end of a long message is kept. kubectl puts the reason last, after the object. */
const END_LENGTH = 120;
const COMPLAINT = /error|fail|fatal|denied|invalid|unable|cannot|can't|doesn't|not found|no such|refused|timed out/i;
/** Matches the lines that sound like a complaint, but don't end a command. */
const HARMLESS =
  /^\W*(?:warn(?:ing)?\b|[EWI]\d{4} |W: |debconf: |(?:error: )?Unable to use a TTY|Defaulted container |If you don't see a command prompt|All commands and output from)/i;
/** Matches what kubectl adds after the output of a command that has failed in a pod. */
const POD_ENDING = /^(?:command terminated with exit code|pod \S+ terminated \(|pod "\S+" deleted|Session ended)/;

export function oneLine(text: string): string {
  const line = text.trim().split('\n', 1)[0]!.replace(/\s+/g, ' ').replace(/\.$/, '');
  return line.length > 2 * END_LENGTH ? `${line.slice(0, END_LENGTH)}…${line.slice(-END_LENGTH)}` : line;
}

/** Returns the line of a failed command's output that says what went wrong, if there is one. */
export function errorIn(output: string): string | undefined {
  const printed = output
    .trimEnd()
    .replace(/: *\n\* /g, ': ')
    .split('\n');
  const lines = printed.filter((line) => line.trim() && !HARMLESS.test(line) && !POD_ENDING.test(line));
  const complaints = lines.filter((line) => COMPLAINT.test(line));
  const ending = printed.findLast((line) => POD_ENDING.test(line));
  const lastInPod = ending && (lines.length > 0 ? `${lines.at(-1)} … ${ending}` : ending);
  const line = complaints.find((each) => /^error\b/i.test(each)) ?? complaints[0] ?? lastInPod;
  // kubectl may describe the object in between.
  return line && oneLine(line.endsWith(':') && line !== lines.at(-1) ? `${line} … ${lines.at(-1)}` : line);
}

const placeOf = ({ file, line }: Remark): string => `line ${line}${file ? ` of ${file}` : ''}`;
const located = (remark: Remark): string => `${placeOf(remark)}: ${remark.message}`;
const withNotes = (text: string, notes: readonly string[]): string => (notes.length > 0 ? `${text} (${notes.join('; ')})` : text);

function stopText(stops: readonly Stop[]): string {
  const stop = stops.find(({ level }) => level === 'error') ?? stops[0]!;
  const notes: string[] = [];
  if (stop.gap) notes.push(stop.gap);
  if (stops.length > 1) notes.push(`${stops.length} failures in all`);
  if (stop.level === 'warning') notes.push('a warning, which fails only with --strict');
  return withNotes(`stopped at ${located(stop)}`, notes);
}

/** Returns what follows the page's name in its line. */
export function verdictText({ stops, doubts: [doubt, ...otherDoubts], remarks }: Verdict): string {
  if (stops.length > 0) return stopText(stops);
  const others = [...remarks, ...otherDoubts];
  const notes = others.slice(0, REMARKS_SHOWN).map(located);
  if (others.length > REMARKS_SHOWN) notes.push(`and ${others.length - REMARKS_SHOWN} more`);
  return withNotes(doubt ? `not confirmed: ${located(doubt)}` : 'all commands ran', notes);
}

/** Returns the line above the verdicts. */
export function tallyOf(verdicts: readonly Verdict[]): string {
  const stopped = verdicts.filter(({ stops }) => stops.length > 0).length;
  const unconfirmed = verdicts.filter(({ stops, doubts }) => stops.length === 0 && doubts.length > 0).length;
  return `Results: ${verdicts.length - stopped - unconfirmed} ran, ${unconfirmed} not confirmed, ${stopped} stopped`;
}
