/** Normalizes quantities, lists, paths, URLs, JSON and YAML, so that equivalent values compare as equal. */
import { isMap, isNode, isScalar, isSeq, parseAllDocuments } from 'yaml';
import { maybeParseQuantity } from '#apimachinery';
import { resourceOf } from './kinds.ts';

/** A scalar value in a YAML document, with its path. The range from `pos` to `end` includes its key. */
interface Leaf {
  readonly path: string;
  readonly value: string;
  readonly pos: number;
  readonly end: number;
}

const LISTS = /^(?:verb|resource|resource-name|selector|field-selector|labels|requests|limits|set|endpoints|filename)$/;
const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600 };

const quantity = (text: string): string => String(maybeParseQuantity(text)?.nanos ?? text);

function leavesBelow(node: unknown, path: string, keyPos?: number): Leaf[] {
  if (isMap(node) && node.items.length > 0)
    return node.items.flatMap(({ key, value }) => leavesBelow(value, `${path}.${String(key)}`, isNode(key) ? key.range?.[0] : undefined));
  if (isSeq(node) && node.items.length > 0)
    return node.items.flatMap((item, at) => leavesBelow(item, isScalar(item) && !/command$|args$/.test(path) ? path : `${path}[${at}]`));
  if (!isNode(node) || !node.range) return [];
  const scalar = isScalar(node) ? node.value : {};
  const value = /\.(?:cpu|memory|storage)$/.test(path) ? quantity(String(scalar)) : JSON.stringify(scalar);
  return [{ path, value, pos: keyPos ?? node.range[0], end: node.range[1] }];
}

/** Flattens YAML or JSON into its scalar values. Returns undefined unless the text is a valid map or list. */
export function leavesOf(text: string): Leaf[] | undefined {
  const documents = [...parseAllDocuments(text)];
  const isValid = documents.length > 0 && documents.every(({ errors, contents }) => errors.length === 0 && !isScalar(contents));
  return isValid ? documents.flatMap(({ contents }) => leavesBelow(contents, '')) : undefined;
}

export function plainArgument(text: string, program: string): string {
  if (program === 'kubeadm') return text.replace(/^v(?=\d)/, '');
  if (program === 'systemctl' || program === 'journalctl') return text.replace(/\.service$/, '');
  if (program === 'sed' && /^s[/|#]/.test(text)) return text.replaceAll('\\', '').replaceAll(text[1]!, '/').replace(/\/g$/, '/');
  // Don't normalize an etcd key as a path. A `.db` snapshot file is a real path.
  if (program === 'etcdctl' && !text.endsWith('.db')) return text;
  const isUrl = program === 'curl' || program === 'wget';
  const plain = isUrl
    ? text.replace(/^http:\/\/|:80(?=\/|$)/g, '').replace('127.0.0.1', 'localhost')
    : text.replace(/(?<=^|=)docker\.io\/(?:library\/)?/, '');
  return plain.replace(/^(?:\.|~|\$HOME|\/home\/student)\/(?=.)/, '').replace(/(?<=.)\/$/, '');
}

/** Returns the pattern and the replacement of a sed script `s/a/b/`, which `plainArgument` must have normalized. */
export const substitutionOf = (script = ''): string[] => /^s\/([^/]+)\/([^/]*)\/$/.exec(script)?.slice(1) ?? [];

/** Normalizes a flag's value. A comma-separated list yields one value per item. */
export function plainValues(flag: string, text: string, program: string): string[] {
  const leaves = /^(?:patch|overrides|data)$/.test(flag) && leavesOf(text);
  if (leaves) return [String(leaves.map(({ path, value }) => `${path}=${value}`).sort())];
  const [, amount, unit] = (flag.endsWith('timeout') && /^(\d+)([smh])$/.exec(text)) || [];
  if (unit) return [`${Number(amount) * SECONDS[unit]!}s`];
  if (flag === 'header') return [text.replace(/^([^:]*): */, (_, name: string) => `${name.toLowerCase()}:`)];
  if (flag === 'cpu-percent') return [`${text}%`];
  if (flag === 'tcp' && !text.includes(':')) return [`${text}:${text}`];
  if (flag === 'sort-by') return [text.replace(/^\{?\.?|\}$/g, '')];
  if (flag === 'subj') return [text.split('/').filter(Boolean).sort().join('/')];
  if (flag === 'from') return [text.replace(/^[^/]+/, resourceOf)];
  return (LISTS.test(flag) ? text.split(',') : [text]).map((item) => {
    if (flag === 'resource') return item.replace(/^[^/]+/, resourceOf);
    if (flag === 'requests' || flag === 'limits') return item.replace(/(?<==).*/, quantity);
    return flag.endsWith('selector') ? item.replace('==', '=').trim() : plainArgument(item, program === 'etcdctl' ? '' : program);
  });
}
