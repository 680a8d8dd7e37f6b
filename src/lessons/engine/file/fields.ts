/** Reads YAML field by field, and reports missing, unknown or mistyped fields with their line numbers. */
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, visit, type Document, type Node, type Pair, type Scalar } from 'yaml';
import { LessonError, problemAt, type Place } from './lesson-error.ts';

/** A parsed YAML block and its position in the file. */
interface Source {
  readonly document: Document;
  readonly place: Place;
  readonly lines: LineCounter;
}

const kindOf = (node: unknown): string =>
  isMap(node)
    ? 'fields'
    : isSeq(node)
      ? 'a list'
      : isScalar(node) && node.value === null
        ? 'nothing'
        : isScalar(node)
          ? typeof node.value
          : 'nothing';

/** A YAML value with its position in the file. */
export class Field {
  readonly #node: Node | null | undefined;
  readonly #source: Source;

  constructor(
    node: Node | null | undefined,
    source: Source,
    readonly name: string,
    private readonly offset: number,
  ) {
    this.#node = node;
    this.#source = source;
  }

  get place(): Place {
    const { place, lines } = this.#source;
    return { ...place, line: place.line + lines.linePos(this.#node?.range?.[0] ?? this.offset).line - 1 };
  }

  /** The position of the field's key. A multiline value starts below it. */
  get keyPlace(): Place {
    const { place, lines } = this.#source;
    return { ...place, line: place.line + lines.linePos(this.offset).line - 1 };
  }

  fail(reason: string): never {
    throw new LessonError(this.place, reason);
  }

  get isText(): boolean {
    return isScalar(this.#node) && typeof this.#node.value === 'string';
  }
  get isNumber(): boolean {
    return isScalar(this.#node) && typeof this.#node.value === 'number';
  }
  get isFlag(): boolean {
    return isScalar(this.#node) && typeof this.#node.value === 'boolean';
  }
  get isList(): boolean {
    return isSeq(this.#node);
  }

  /** Returns a string. Numbers and Booleans are returned as they're written. */
  text(): string {
    if (isScalar(this.#node) && typeof this.#node.value === 'string') return this.#node.value;
    if (this.isNumber || this.isFlag) return (this.#node as Scalar).source ?? String((this.#node as Scalar).value);
    return this.fail(`${this.name} has to be text, not ${kindOf(this.#node)}`);
  }

  number(least = Number.NEGATIVE_INFINITY): number {
    if (isScalar(this.#node) && typeof this.#node.value === 'number' && Number.isFinite(this.#node.value) && this.#node.value >= least)
      return this.#node.value;
    return this.fail(`${this.name} has to be a number${Number.isFinite(least) ? ` of at least ${least}` : ''}`);
  }

  flag(): boolean {
    return this.isFlag ? this.data() === true : this.fail(`${this.name} has to be true or false`);
  }

  oneOf<Name extends string>(names: readonly Name[]): Name {
    const text = this.text();
    return names.find((name) => name === text) ?? this.fail(`${this.name} has to be one of ${names.join(', ')}, not "${text}"`);
  }

  list(): Field[] {
    if (!isSeq(this.#node)) return this.fail(`${this.name} has to be a list, not ${kindOf(this.#node)}`);
    return this.#node.items.map((item) => new Field(item as Node, this.#source, this.name, this.offset));
  }

  /** The value as plain data. */
  data(): unknown {
    return this.#node?.toJS(this.#source.document) as unknown;
  }

  /** All fields with their names. */
  entries(): [string, Field][] {
    if (!isMap(this.#node)) return this.fail(`${this.name} must have fields, not ${kindOf(this.#node)}`);
    return this.#node.items.map((pair) => {
      const { key, value } = pair as Pair<Node, Node | null>;
      const name = isScalar(key) ? String(key.value) : '';
      return [name, new Field(value, this.#source, name, key.range?.[0] ?? this.offset)];
    });
  }

  /** Returns the fields by name, and throws if there is an unknown one. */
  fields<Name extends string>(...known: readonly Name[]): Partial<Record<Name, Field>> {
    const entries = this.entries();
    const [first, ...others] = entries
      .filter(([name]) => !known.some((each) => each === name))
      .map(([name, field]) => problemAt(field.keyPlace, `there is no field "${name}" here; the fields are ${known.join(', ')}`));
    if (first) throw new LessonError(first, first.message, others);
    return Object.fromEntries(entries) as Partial<Record<Name, Field>>;
  }

  /** Returns a required field, and throws if it's missing. */
  need(fields: Readonly<Partial<Record<string, Field>>>, name: string): Field {
    return fields[name] ?? this.fail(`${this.name} has no field "${name}"`);
  }
}

/** The nesting limit, which is deeper than any real manifest. */
const DEPTH_MAX = 60;

/** Rejects deep nesting, aliases (which could expand to gigabytes) and duplicate keys (the parser's own check for them is quadratic). */
function checkPlainYaml(source: Source): void {
  const fail = (node: unknown, reason: string): never => new Field(node as Node, source, '', 0).fail(reason);
  visit(source.document, {
    Node(_key, node, above) {
      if (isAlias(node)) fail(node, `a lesson has no aliases (*${node.source}): write the value out, or put the text in quotes`);
      if (above.length > DEPTH_MAX) fail(node, 'these fields are nested too deeply');
      const names = new Set<string>();
      for (const { key } of isMap(node) ? node.items : []) {
        if (!isScalar(key)) return fail(node, 'put a text that starts with {{ in quotes');
        if (names.has(String(key.value))) fail(key, `"${String(key.value)}" appears twice`);
        names.add(String(key.value));
      }
      return undefined;
    },
  });
}

function parsed(text: string, place: Place, lineCounter: LineCounter): Document {
  try {
    return parseDocument(text, { lineCounter, logLevel: 'silent', uniqueKeys: false, prettyErrors: false });
  } catch (error) {
    // Report a stack overflow, which the parser throws. It collects ordinary syntax errors in the document instead.
    throw new LessonError(place, `these fields cannot be read: ${String(error)}`);
  }
}

/** Parses YAML. `place` is the position of its first line, and `name` identifies the block in error messages. */
export function readFields(text: string, place: Place, name: string): Field {
  const lines = new LineCounter();
  const document = parsed(text, place, lines);
  const [wrong] = document.errors;
  if (wrong)
    throw new LessonError(
      { file: place.file, line: place.line + lines.linePos(wrong.pos[0]).line - 1 },
      `this isn't valid YAML: ${wrong.message.split('\n')[0]!}. If a text contains ": " or starts with a symbol, put it in quotes`,
    );
  const source = { document, place, lines };
  checkPlainYaml(source);
  return new Field(document.contents, source, name, 0);
}
