/**
 * A fast path for the YAML that kubeadm writes, because the first use of the `yaml` package would slow down every boot. It reads block
 * mappings, lists, and one ASCII scalar per line. For anything else it returns undefined, and the full reader takes over.
 */

const DEPTH_MAX = 32;
/** The longest text that the fast path reads. Longer ones go to the full reader, which enforces the size limit. */
const LENGTH_MAX = 100_000;
/** Splits a line into its indentation, list dash, key and scalar. */
const LINE = /^( *)(?! )(- )?(?:([A-Za-z][\w./-]{0,255}):(?: |$))?([ -~]*)$/;
const PLAIN = /^(?:--?)?[\w/][ -~]*$/;
const ENDS_PLAIN = /: | #|[ :]$/;
const QUOTED = /^"[^"\\]*"$/;
const INTEGER = /^(?:0|-?[1-9]\d{0,14})$/;
/**
 * Matches every unquoted scalar that YAML 1.1 reads as a boolean, null or number. A false match is safe, because the full reader takes
 * over.
 */
const MAYBE_NOT_STRING = /^(?:y|n|yes|no|true|false|on|off|null|-?_*0_*[box][\da-f_]+|-?[\d_]*(?:\.[\d_]*)?(?:e_*[-+]?[\d_]+)?)$/i;

const isPlainText = (text: string): boolean => PLAIN.test(text) && !ENDS_PLAIN.test(text) && !MAYBE_NOT_STRING.test(text);

/** Parses an unquoted value that isn't a string. Returns undefined if the full reader is needed. */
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

/** A parsed line. Once its list dash is consumed, the dash counts as two more columns of `indent`. */
interface Line {
  indent: number;
  hasDash: boolean;
  readonly key: string | undefined;
  readonly scalar: string;
}

/** Consumes a list. `lines` is reversed, so the next line is its last element. */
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
    if (hasDash || key === undefined || key in mapping || MAYBE_NOT_STRING.test(key)) return undefined;
    const next = lines.at(-1);
    if (scalar !== '') mapping[key] = scalarOf(scalar);
    else if (next?.hasDash && next.indent >= indent) mapping[key] = takeList(lines, next.indent);
    else mapping[key] = next && next.indent > indent ? takeMapping(lines, next.indent) : null;
    if (mapping[key] === undefined) return undefined;
  }
  return mapping;
}

/** Returns the top-level mapping, or undefined if the text needs the full reader. */
export function readSimpleYaml(text: string): object | undefined {
  if (text.length > LENGTH_MAX) return undefined;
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
