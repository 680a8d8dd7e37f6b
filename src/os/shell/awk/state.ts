/** The variables, arrays and fields of a running awk program. */
import type { Pattern } from '#stdlib';
import { MemoryExhausted } from '#host';
import { checkItemCount, checkTextLength } from '../input.ts';
import { UsageError } from '../options.ts';
import { formatWithoutEscapes } from '../printf.ts';
import { AwkError } from './syntax.ts';
import { exactDigits, InputText, NUMBER_FORMAT, numberOf, textOf, type Value } from './values.ts';

type Slot = Value | Map<string, Value>;

/** How deep functions may call each other. */
const CALL_DEPTH_MAX = 20_000;
/** The size limit for all of a program's arrays together, in UTF-16 units. Each element adds an overhead of `ELEMENT_LENGTH`. */
const ARRAYS_LENGTH_MAX = 128 * 1024 ** 2;
const ELEMENT_LENGTH = 128;

const lengthOf = (key: string, value: Value): number =>
  ELEMENT_LENGTH + key.length + (typeof value === 'number' ? 0 : textOf(value).length);

export class AwkState {
  private readonly globals = new Map<string, Slot>([
    ['FS', ' '],
    ['OFS', ' '],
    ['ORS', '\n'],
    ['RS', '\n'],
    ['NR', 0],
    ['FNR', 0],
    ['NF', 0],
    ['SUBSEP', '\x1c'],
    ['OFMT', NUMBER_FORMAT],
    ['CONVFMT', NUMBER_FORMAT],
    ['FILENAME', ''],
  ]);
  private readonly frames: Map<string, Slot>[] = [];
  private record = '';
  private fields: string[] = [];
  /** The highest NF of any earlier record. In BusyBox, a missing field with a higher number is unset, so it equals both "" and 0. */
  private mostFields = 0;
  /** The size of the elements added to arrays since their total size was last measured. */
  private storedLength = 0;

  constructor(
    readonly regExp: (source: string) => Pattern,
    readonly isBusybox: boolean,
  ) {}

  private scopeOf(name: string): Map<string, Slot> {
    const frame = this.frames.at(-1);
    return frame?.has(name) ? frame : this.globals;
  }

  enter(frame: Map<string, Slot>): void {
    if (this.frames.length >= CALL_DEPTH_MAX) throw new UsageError(`program limit exceeded: function call nesting size=${CALL_DEPTH_MAX}`);
    this.frames.push(frame);
  }

  leave(): void {
    this.frames.pop();
  }

  get(name: string): Value {
    const slot = this.scopeOf(name).get(name);
    return slot instanceof Map ? undefined : slot;
  }

  set(name: string, value: Value): void {
    if (typeof value === 'string') checkTextLength(value.length);
    this.scopeOf(name).set(name, value);
    if (name === 'NF') this.rebuild(numberOf(value));
  }

  /** Returns the named array, and creates it on first use. */
  array(name: string): Map<string, Value> {
    const scope = this.scopeOf(name);
    const slot = scope.get(name);
    if (slot instanceof Map) return slot;
    const made = new Map<string, Value>();
    scope.set(name, made);
    return made;
  }

  /** Sets an element. Throws MemoryExhausted if the arrays hold too much. */
  setElement(name: string, key: string, value: Value): void {
    this.array(name).set(key, value);
    this.storedLength += lengthOf(key, value);
    if (this.storedLength < ARRAYS_LENGTH_MAX / 4) return;
    this.storedLength = 0;
    let length = 0;
    for (const slot of new Set([this.globals, ...this.frames].flatMap((scope) => [...scope.values()])))
      if (slot instanceof Map) for (const [held, item] of slot) length += lengthOf(held, item);
    if (length > ARRAYS_LENGTH_MAX) throw new MemoryExhausted();
  }

  /** Like `array`, but returns undefined if the variable holds a scalar. */
  arrayOf(name: string): Map<string, Value> | undefined {
    const slot = this.scopeOf(name).get(name);
    if (slot instanceof Map) return slot;
    return slot === undefined ? this.array(name) : undefined;
  }

  inputText(text: string): Value {
    return new InputText(text, this.isBusybox);
  }

  /** Converts a value to text with the format in CONVFMT, or in OFMT for `print`. */
  text(value: Value, format: 'CONVFMT' | 'OFMT' = 'CONVFMT'): string {
    return textOf(value, textOf(this.get(format)));
  }

  /** Splits text into fields by the rules of FS. */
  split(text: string, separator: string): string[] {
    if (text === '') return [];
    if (separator === ' ') return text.match(this.isBusybox ? /[^ \t-\r]+/g : /[^ \t\n]+/g) ?? [];
    if (separator === '') return [...text];
    if (separator.length === 1) return text.split(separator);
    return this.splitByPattern(text, separator);
  }

  /** Splits at each match of a regular expression that isn't empty. */
  splitByPattern(text: string, source: string): string[] {
    if (text === '' || source === '') return [...text];
    const fields: string[] = [];
    let from = 0;
    for (const { start, end } of this.regExp(source).findAll(text)) {
      if (end === start) continue;
      fields.push(text.slice(from, start));
      from = end;
    }
    return [...fields, text.slice(from)];
  }

  setRecord(text: string): void {
    checkTextLength(text.length);
    this.mostFields = Math.max(this.mostFields, this.fields.length);
    this.record = text;
    const lines = this.isBusybox && textOf(this.get('RS')) === '' ? text.split('\n') : [text];
    this.fields = lines.flatMap((line) => this.split(line, textOf(this.get('FS'))));
    this.globals.set('NF', this.fields.length);
  }

  private rebuild(count: number): void {
    if (count < 0) throw new AwkError('negative value assigned to NF', 'Access to negative field');
    checkItemCount(count);
    this.fields = Array.from({ length: count }, (_, at) => this.fields[at] ?? '');
    this.record = this.fields.join(textOf(this.get('OFS')));
    this.globals.set('NF', count);
  }

  field(index: number): Value {
    if (index === 0) return this.inputText(this.record);
    const text = this.fields[index - 1];
    return text === undefined && this.isBusybox && index > this.mostFields ? undefined : this.inputText(text ?? '');
  }

  setField(index: number, text: string): void {
    if (index === 0) return this.setRecord(text);
    checkItemCount(index);
    while (this.fields.length < index) this.fields.push('');
    this.fields[index - 1] = text;
    this.rebuild(this.fields.length);
  }

  /** Formats for `printf` or `sprintf`. mawk refuses a format that has more conversions than arguments. */
  format(caller: string, [first, ...args]: readonly Value[]): string {
    const format = this.text(first);
    const take = (): Value => {
      if (args.length === 0 && !this.isBusybox) throw new AwkError(`not enough arguments passed to ${caller}("${format}")`);
      return args.shift();
    };
    let length = 0;
    return format.replace(/%([-+ #'\d.*]*)[lh]?([^]?)/g, (all, given: string, letter: string) => {
      if (letter === '%') return '%';
      const shape = given.replaceAll("'", '').replaceAll('*', () => String(Math.trunc(numberOf(take()))));
      const value = take();
      if (!/[csdiouxXeEfFgG]/.test(letter)) {
        if (this.isBusybox) return all;
        throw new AwkError(`improper conversion in ${caller}("${format}")`);
      }
      const piece = this.convert(shape, letter, value);
      checkTextLength((length += piece.length));
      return piece;
    });
  }

  private convert(shape: string, letter: string, value: Value): string {
    const number = numberOf(value);
    const isText = letter === 's' || letter === 'c';
    if (!isText && Number.isFinite(number))
      return formatWithoutEscapes(`%${shape}${letter}`, [/[efg]/i.test(letter) ? exactDigits(number) : String(BigInt(Math.trunc(number)))]);
    const [width = 0, precision] = shape
      .replace(/^\D*?(?=[\d.]|$)/, '')
      .split('.')
      .map(Number);
    const isCode = typeof value === 'number' || (value instanceof InputText && value.isNumber);
    let text = isText ? this.text(value).slice(0, precision) : textOf(number);
    if (letter === 'c') text = isCode ? String.fromCharCode(number & 0xff) : (text[0] ?? '\0');
    checkTextLength(width);
    return shape.includes('-') ? text.padEnd(width) : text.padStart(width);
  }
}
