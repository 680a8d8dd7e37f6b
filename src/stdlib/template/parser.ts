/** Reads a Go template (text/template/parse), with the complaints Go has. */
import { NESTING_MAX } from '../nesting.ts';
import { operandText, type Call, type Node, type Operand, type Pipe } from './nodes.ts';
import { byteCharacter, bytesOf, textOf } from './strings.ts';
import { tokensOf, type Token } from './tokens.ts';
import { GoFloat, type GoFunctions } from './values.ts';

/** A whole file or one of its `define` blocks. Errors name the `file` and a position in its `source`. */
export interface Definition {
  readonly name: string;
  readonly file: string;
  readonly source: string;
  readonly nodes: readonly Node[];
}

/** A parsed file and the templates that it defines. */
export interface Template extends Definition {
  readonly defined: ReadonlyMap<string, Definition>;
}

const isBlank = ({ nodes }: Definition): boolean => nodes.every((node) => node.type === 'text' && node.text.trim() === '');

/** Adds a definition to a set. As in Go, it replaces one of the same name unless it is blank. */
export function addDefinition(set: Map<string, Definition>, definition: Definition): void {
  if (!set.has(definition.name) || !isBlank(definition)) set.set(definition.name, definition);
}

const quoted = (text: string): string => JSON.stringify(text);
const shown = ({ kind, text }: Token): string => {
  if (kind === 'end') return 'EOF';
  if (kind === 'error') return text;
  if (kind === 'keyword') return `<${text}>`;
  return text.length > 10 ? `${quoted(text.slice(0, 10))}...` : quoted(text);
};

const ESCAPES: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v', '\\': '\\' };
const ESCAPE = /\\(?:u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|x[\da-fA-F]{2}|[0-3][0-7]{2}|.)/g;

/** Returns the text of a string or character constant, or undefined if Go doesn't know one of its escapes. */
function unquoted(text: string): string | undefined {
  const inner = text.slice(1, -1);
  if (text.startsWith('`')) return inner.replaceAll('\r', '');
  if (!inner.includes('\\')) return inner;
  let isValid = true;
  const result = inner.replace(ESCAPE, (escape) => {
    const letter = escape[1]!;
    if (escape.length === 2) {
      isValid &&= letter in ESCAPES || letter === text[0];
      return ESCAPES[letter] ?? letter;
    }
    const code = /\d/.test(letter) ? parseInt(escape.slice(1), 8) : parseInt(escape.slice(2), 16);
    return /u/i.test(letter) || text[0] === "'" ? String.fromCodePoint(code) : byteCharacter(code);
  });
  return isValid ? textOf(bytesOf(result)) : undefined;
}

/** How a list of nodes ended. */
type Ending = 'end' | 'else';

class Parser {
  readonly defined = new Map<string, Definition>();
  private readonly tokens: readonly Token[];
  private next = 0;
  private variables = ['$'];
  private rangeDepth = 0;
  private depth = 0;
  constructor(
    private readonly source: string,
    private readonly file: string,
    private readonly functions: GoFunctions,
  ) {
    this.tokens = tokensOf(source);
  }

  private lineOf({ at }: Token): number {
    return this.source.slice(0, at).split('\n').length;
  }
  private fail(message: string): never {
    const token = this.tokens[Math.min(Math.max(this.next - 1, 0), this.tokens.length - 1)]!;
    throw new Error(`template: ${this.file}:${this.lineOf(token)}: ${message}`);
  }
  private nested<Result>(read: () => Result): Result {
    if (++this.depth > NESTING_MAX) this.fail('max expression depth exceeded');
    const result = read();
    this.depth--;
    return result;
  }
  private string(text: string): string {
    return unquoted(text) ?? this.fail('invalid syntax');
  }
  private take(): Token {
    return this.tokens[Math.min(this.next++, this.tokens.length - 1)]!;
  }
  private peek(): Token {
    return this.tokens[Math.min(this.next, this.tokens.length - 1)]!;
  }
  private skipSpace(): Token {
    while (this.peek().kind === 'space') this.next++;
    return this.peek();
  }
  private takeWord(): Token {
    this.skipSpace();
    return this.take();
  }
  private unexpected(token: Token, context: string): never {
    if (token.kind !== 'error') return this.fail(`unexpected ${shown(token)} in ${context}`);
    const last = this.tokens.findLast(({ kind }) => kind === 'left' || kind === 'right');
    if (last?.kind !== 'left' || this.lineOf(last) === this.lineOf(token)) return this.fail(token.text);
    return this.fail(`${token.text}${token.text.endsWith(' action') ? '' : ' in action'} started at ${this.file}:${this.lineOf(last)}`);
  }
  private close(context: string): void {
    const token = this.takeWord();
    if (token.kind !== 'right') this.unexpected(token, context);
  }
  private isMark(token: Token, text: string): boolean {
    return token.kind === 'mark' && token.text === text;
  }

  /** Everything up to the end of the text. */
  all(): Node[] {
    const nodes: Node[] = [];
    while (this.peek().kind !== 'end') {
      const node = this.node(true);
      if (node === 'end' || node === 'else') this.fail(`unexpected {{${node}}}`);
      else if (node) nodes.push(node);
    }
    return nodes;
  }

  private list(): { nodes: Node[]; ending: Ending } {
    const nodes: Node[] = [];
    while (this.peek().kind !== 'end') {
      const node = this.nested(() => this.node(false));
      if (node === 'end' || node === 'else') return { nodes, ending: node };
      if (node) nodes.push(node);
    }
    this.take();
    return this.fail('unexpected EOF');
  }

  private node(isTop: boolean): Node | Ending | undefined {
    const token = this.take();
    if (token.kind === 'text') return { type: 'text', text: token.text };
    if (token.kind !== 'left') return this.unexpected(token, 'input');
    const word = this.skipSpace();
    if (word.kind !== 'keyword') {
      const pipe = this.pipeline('command', 'right');
      return { type: 'action', pipe };
    }
    this.take();
    switch (word.text) {
      case 'end':
        this.close('end');
        return 'end';
      case 'else':
        if (!['if', 'with'].includes(this.skipSpace().text)) this.close('else');
        return 'else';
      case 'if':
      case 'with':
      case 'range':
        return this.control(word.text);
      case 'break':
      case 'continue':
        this.close(`{{${word.text}}}`);
        if (this.rangeDepth === 0) this.fail(`{{${word.text}}} outside {{range}}`);
        return { type: word.text };
      case 'template':
        return this.call();
      case 'block':
        return this.block();
      default:
        if (!isTop) this.unexpected(word, 'command');
        this.define(this.name('define clause').name, () => this.close('define clause'));
        return undefined;
    }
  }

  private name(context: string): { name: string; at: number } {
    const token = this.takeWord();
    return token.kind === 'string' ? { name: this.string(token.text), at: token.at } : this.unexpected(token, context);
  }

  private define(name: string, open: () => void): void {
    const [variables, depth] = [this.variables, this.rangeDepth];
    [this.variables, this.rangeDepth] = [['$'], 0];
    open();
    const { nodes, ending } = this.list();
    if (ending !== 'end') this.fail(`unexpected {{${ending}}} in define clause`);
    const [old, definition] = [this.defined.get(name), { name, file: this.file, source: this.source, nodes }];
    if (old && !isBlank(old) && !isBlank(definition)) this.fail(`template: multiple definition of template ${quoted(name)}`);
    addDefinition(this.defined, definition);
    [this.variables, this.rangeDepth] = [variables, depth];
  }

  private call(): Node {
    const { name, at } = this.name('template clause');
    if (this.skipSpace().kind === 'right') {
      this.take();
      return { type: 'template', at, name, pipe: undefined };
    }
    return { type: 'template', at, name, pipe: this.pipeline('template clause', 'right') };
  }

  private block(): Node {
    const { name, at } = this.name('block clause');
    const pipe = this.pipeline('block clause', 'right');
    this.define(name, () => undefined);
    return { type: 'template', at, name, pipe };
  }

  private control(type: 'if' | 'with' | 'range'): Node {
    const known = this.variables.length;
    const pipe = this.pipeline(type, 'right');
    if (type === 'range') this.rangeDepth++;
    const { nodes: body, ending } = this.list();
    if (type === 'range') this.rangeDepth--;
    let other: Node[] | undefined;
    if (ending === 'else') {
      // `else if` and `else with` are blocks of their own that share the end.
      if (type !== 'range' && this.peek().text === type && this.peek().kind === 'keyword') {
        this.take();
        other = [this.control(type)];
      } else {
        if (this.peek().kind === 'keyword') this.unexpected(this.peek(), 'else');
        const rest = this.list();
        if (rest.ending !== 'end') this.fail('expected end; found {{else}}');
        other = rest.nodes;
      }
    }
    this.variables.length = known;
    return { type, pipe, body, other };
  }

  private declarations(context: string): Pick<Pipe, 'declared' | 'isAssignment'> {
    const declared: string[] = [];
    while (this.skipSpace().kind === 'variable') {
      const before = this.next;
      const { text } = this.take();
      const mark = this.skipSpace();
      if (this.isMark(mark, ':=') || this.isMark(mark, '=')) {
        this.take();
        declared.push(text);
        this.variables.push(text);
        return { declared, isAssignment: mark.text === '=' };
      }
      if (!this.isMark(mark, ',')) {
        this.next = before;
        break;
      }
      this.take();
      declared.push(text);
      this.variables.push(text);
      if (context !== 'range' || declared.length > 1) this.fail(`too many declarations in ${context}`);
      if (!['variable', 'right'].includes(this.skipSpace().kind)) this.fail('range can only initialize variables');
    }
    return { declared, isAssignment: false };
  }

  private pipeline(context: string, end: 'right' | ')'): Pipe {
    const { at } = this.skipSpace();
    const { declared, isAssignment } = this.declarations(context);
    const calls: Call[] = [];
    for (;;) {
      const token = this.skipSpace();
      if (end === 'right' ? token.kind === 'right' : this.isMark(token, ')')) {
        this.take();
        if (calls.length === 0) this.fail(`missing value for ${context}`);
        const stage = calls.findIndex(({ operands }, index) => index > 0 && ['constant', 'dot', 'nil'].includes(operands[0]!.type));
        if (stage > 0) this.fail(`non executable command in pipeline stage ${stage + 1}`);
        return { at, declared, isAssignment, calls };
      }
      const isOperand = !['mark', 'keyword', 'right', 'left', 'end', 'error', 'text'].includes(token.kind) || this.isMark(token, '(');
      if (!isOperand) this.unexpected(this.take(), context);
      calls.push(this.command());
    }
  }

  private command(): Call {
    const { at } = this.skipSpace();
    const operands: Operand[] = [];
    for (;;) {
      this.skipSpace();
      const operand = this.operand();
      if (operand) operands.push(operand);
      const token = this.take();
      if (token.kind === 'space') continue;
      if (token.kind === 'right' || this.isMark(token, ')')) this.next--;
      else if (!this.isMark(token, '|')) this.unexpected(token, 'operand');
      break;
    }
    if (operands.length === 0) this.fail('empty command');
    return { at, operands };
  }

  private operand(): Operand | undefined {
    const term = this.term();
    if (!term || this.peek().kind !== 'field') return term;
    const { at } = this.peek();
    const names: string[] = [];
    while (this.peek().kind === 'field') names.push(this.take().text.slice(1));
    if (term.type === 'field' || term.type === 'variable') return { ...term, at, names: [...term.names, ...names] };
    if (['constant', 'nil', 'dot'].includes(term.type)) return this.fail(`unexpected . after term ${quoted(operandText(term))}`);
    return { type: 'chain', at, of: term, names };
  }

  private term(): Operand | undefined {
    const token = this.takeWord();
    const { at, text } = token;
    switch (token.kind) {
      case 'identifier':
        if (!Object.hasOwn(this.functions, text)) this.fail(`function ${quoted(text)} not defined`);
        return { type: 'function', at, name: text };
      case 'dot':
        return { type: 'dot', at };
      case 'nil':
        return { type: 'nil', at };
      case 'variable':
        if (!this.variables.includes(text)) this.fail(`undefined variable ${quoted(text)}`);
        return { type: 'variable', at, name: text, names: [] };
      case 'field':
        return { type: 'field', at, names: [text.slice(1)] };
      case 'bool':
        return { type: 'constant', at, text, value: text === 'true' };
      case 'string':
        return { type: 'constant', at, text, value: this.string(text) };
      case 'char':
        return { type: 'constant', at, text, value: this.character(text) };
      case 'number':
        return { type: 'constant', at, text, value: this.number(text) };
      default:
        if (this.isMark(token, '(')) return { type: 'pipe', at, pipe: this.nested(() => this.pipeline('parenthesized pipeline', ')')) };
        this.next--;
        return undefined;
    }
  }

  private character(text: string): bigint {
    const [char, ...more] = [...this.string(text)];
    if (char === undefined || more.length > 0) this.fail(`malformed character constant: ${text}`);
    return BigInt(char!.codePointAt(0)!);
  }

  private number(text: string): bigint | GoFloat {
    const digits = text.replaceAll('_', '');
    const [, sign = '', rest = ''] = /^([+-]?)(.*)$/.exec(digits)!;
    const [, whole, fraction = '', power] = /^0x([\da-f]+)(?:\.([\da-f]*))?p(.+)$/i.exec(rest) ?? [];
    if (whole) return new GoFloat(parseInt((sign === '-' ? '-' : '') + whole + fraction, 16) * 2 ** (Number(power) - 4 * fraction.length));
    if (/^0[xXbBoO]|^(?:0|[1-9]\d*)$/.test(rest)) return sign === '-' ? -BigInt(rest) : BigInt(rest);
    if (/^0[0-7]+$/.test(rest)) return sign === '-' ? -BigInt(`0o${rest}`) : BigInt(`0o${rest}`);
    if (!/[.eE]/.test(rest)) this.fail(`integer overflow: ${quoted(text)}`);
    return new GoFloat(Number(digits));
  }
}

/** Reads a template that may call `functions`. Throws an Error with Go's text. */
export function parseTemplate(name: string, source: string, functions: GoFunctions): Template {
  const parser = new Parser(source, name, functions);
  return { name, file: name, source, nodes: parser.all(), defined: parser.defined };
}
