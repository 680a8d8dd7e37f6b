/**
 * The YAML that kubeadm writes, read and written without the library, whose first use costs a machine more than the rest of its files:
 * block mappings, unindented lists, one ASCII scalar a line. Whatever else there is, or may be, gives undefined and is the library's.
 */

const DEPTH_MAX = 32;
const KEY = /^[A-Za-z][\w./-]{0,255}$/;
/** Indentation, a list's dash, a key, a scalar. */
const LINE = /^( *)(?! )(- )?(?:([A-Za-z][\w./-]{0,255}):(?: |$))?([ -~]*)$/;
const PLAIN = /^(?:--?)?[\w/][ -~]*$/;
const ENDS_PLAIN = /: | #|[ :]$/;
const QUOTED = /^"[^"\\]*"$/;
const INTEGER = /^(?:0|-?[1-9]\d{0,14})$/;
/** Everything that begins as PLAIN does and is no text in YAML 1.1, and a little more. */
const MAYBE_NO_TEXT = /^(?:y|n|yes|no|true|false|on|off|null|-?0[bx][\da-f_]+|-?[\d_]*(?:\.[\d_]*)?(?:e[-+]?\d+)?)$/i;

const isPlainText = (text: string): boolean => PLAIN.test(text) && !ENDS_PLAIN.test(text) && !MAYBE_NO_TEXT.test(text);

/** The value of what is written without quotes and is no text. */
function literalOf(text: string): unknown {
  if (text === 'true' || text === 'false') return text === 'true';
  if (text === 'null') return null;
  if (text === '{}') return {};
  if (text === '[]') return [];
  return INTEGER.test(text) ? Number(text) : undefined;
}

function scalarOf(text: string): unknown {
  if (isPlainText(text)) return text;
  return QUOTED.test(text) ? text.slice(1, -1) : literalOf(text);
}

/** A line; once its dash is taken it counts as indented by it. */
interface Line {
  indent: number;
  hasDash: boolean;
  readonly key: string | undefined;
  readonly scalar: string;
}

/** Takes a list from `lines`, whose next one is their last. */
function takeList(lines: Line[], indent: number): unknown[] | undefined {
  const list: unknown[] = [];
  for (let line = lines.at(-1); line?.hasDash && line.indent === indent; line = lines.at(-1)) {
    line.hasDash = false;
    line.indent += 2;
    const item = line.key === undefined ? scalarOf(lines.pop()!.scalar) : takeMapping(lines, line.indent);
    if (item === undefined) return undefined;
    list.push(item);
  }
  return list;
}

function takeMapping(lines: Line[], indent: number): object | undefined {
  if (indent > 2 * DEPTH_MAX) return undefined;
  const mapping: Record<string, unknown> = {};
  while (lines.at(-1)?.indent === indent) {
    const { key, scalar, hasDash } = lines.pop()!;
    if (hasDash || key === undefined || key in mapping || MAYBE_NO_TEXT.test(key)) return undefined;
    const next = lines.at(-1);
    if (scalar !== '') mapping[key] = scalarOf(scalar);
    else if (next?.hasDash && next.indent >= indent) mapping[key] = takeList(lines, next.indent);
    else mapping[key] = next && next.indent > indent ? takeMapping(lines, next.indent) : null;
    if (mapping[key] === undefined) return undefined;
  }
  return mapping;
}

/** The mapping that a text holds; undefined where the text is not plain. */
export function readPlainYaml(text: string): object | undefined {
  const lines: Line[] = [];
  for (const line of text.split('\n').reverse()) {
    if (line === '') continue;
    const parts = LINE.exec(line);
    if (!parts) return undefined;
    lines.push({ indent: parts[1]!.length, hasDash: parts[2] !== undefined, key: parts[3], scalar: parts[4]! });
  }
  const mapping = lines.length > 0 ? takeMapping(lines, 0) : undefined;
  return lines.length === 0 ? mapping : undefined;
}

function scalarText(value: unknown): string | undefined {
  if (typeof value !== 'string') return Object.is(literalOf(String(value)), value) && value !== undefined ? String(value) : undefined;
  if (isPlainText(value)) return value;
  return value === '' || literalOf(value) !== undefined ? `"${value}"` : undefined;
}

/** A value whose first line is already indented. `seen`: a collection that comes twice is written with an anchor. */
function valueText(value: unknown, indent: string, seen: Set<object>): string | undefined {
  if (typeof value !== 'object' || value === null) return scalarText(value);
  if (seen.has(value)) return undefined;
  seen.add(value);
  if (!Array.isArray(value)) return mappingText(value, indent, seen);
  const items = Array.from(value, (item) => valueText(item, `${indent}  `, seen));
  if (items.includes(undefined)) return undefined;
  return items.length === 0 ? '[]' : `- ${items.join(`\n${indent}- `)}`;
}

function mappingText(mapping: object, indent: string, seen: Set<object>): string | undefined {
  if (Object.getPrototypeOf(mapping) !== Object.prototype) return undefined;
  const pairs: string[] = [];
  for (const [key, value] of Object.entries(mapping) as [string, unknown][]) {
    if (value === undefined) continue;
    const inner = Array.isArray(value) ? indent : `${indent}  `;
    const text = valueText(value, inner, seen);
    if (text === undefined || !KEY.test(key) || MAYBE_NO_TEXT.test(key)) return undefined;
    const isBlock = typeof value === 'object' && value !== null && text !== '{}' && text !== '[]';
    pairs.push(isBlock ? `${key}:\n${inner}${text}` : `${key}: ${text}`);
  }
  return pairs.length === 0 ? '{}' : pairs.join(`\n${indent}`);
}

/** The text of a value as the library writes it; undefined where the value is not plain. */
export function writePlainYaml(value: object): string | undefined {
  const text = valueText(value, '', new Set());
  return text === undefined ? undefined : `${text}\n`;
}
