/** The class as a CSV file for a spreadsheet. Results are whole numbers, because a spreadsheet reads "3/4" as a date. */
import { teachTexts } from '#texts/en/teach.ts';
import type { Column } from './columns.ts';
import type { Student } from './students.ts';

/** A spreadsheet runs text that starts with one of these signs as a formula, even in quotes. The last four are their full-width forms. */
const FORMULA = /^[\s\p{C}]*[=+\-@\uff1d\uff0b\uff0d\uff20]/u;
/**
 * Matches the position after a comma or semicolon. A spreadsheet that expects the other separator starts a new cell there, and may ignore
 * the quotes.
 */
const CELL_START = /(?<=[,;])/;

function fieldOf(value: string | number | undefined): string {
  if (typeof value !== 'string') return String(value ?? '');
  const parts = value.replaceAll(/[\t\r\n]+/g, ' ').split(CELL_START);
  const text = parts.map((part) => (FORMULA.test(part.replaceAll('"', '')) ? `'${part}` : part)).join('');
  return `"${text.replaceAll('"', '""')}"`;
}

/**
 * Builds the CSV text. Excel needs the byte order mark to read UTF-8, and expects semicolons in a `locale` that writes decimals with a
 * comma.
 */
export function csvOf(students: readonly Student[], columns: readonly Column[], locale: string): string {
  const texts = teachTexts().class;
  // eslint-disable-next-line no-restricted-syntax -- the file is for the user's own spreadsheet
  const separator = (0.5).toLocaleString(locale).includes(',') ? ';' : ',';
  const header = [
    texts.name,
    ...columns.flatMap(({ title, units }) => units.map((unit) => (unit ? `${title} (${unit})` : title))),
    texts.studentId,
    texts.assignment,
    texts.files,
  ];
  const rows = students.map((student) => [
    student.name,
    ...columns.flatMap((column): readonly (number | undefined)[] => column.cellOf(student)?.numbers ?? column.units.map(() => undefined)),
    ...[student.studentIds, student.assignments, student.files].map((list) => list.join(' | ')),
  ]);
  return `\uFEFF${[header, ...rows].map((row) => `${row.map(fieldOf).join(separator)}\r\n`).join('')}`;
}
