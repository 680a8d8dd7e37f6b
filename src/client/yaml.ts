/**
 * YAML as Kubernetes' own reader takes it (sigs.k8s.io/yaml): version 1.1, so that `yes` is a boolean, without its dates, sets and numbers to
 * the base of 60; whole numbers keep every digit. Lines are not folded, lists not indented, as Go writes them.
 */
import { int64Of } from '#apimachinery';
import { parse, stringify, YAMLParseError, type ScalarTag, type SchemaOptions, type Tags } from 'yaml';
import { readPlainYaml, writePlainYaml } from './plain-yaml.ts';
import { yamlComplaint } from './yaml-complaints.ts';

const unusual = new Set([
  'tag:yaml.org,2002:timestamp',
  'tag:yaml.org,2002:binary',
  'tag:yaml.org,2002:omap',
  'tag:yaml.org,2002:pairs',
  'tag:yaml.org,2002:set',
]);

/** Beyond 64 bits a whole number is a double, as in Go. */
const widestInteger = 2 ** 64;

/** The tag of whole numbers with all their digits. */
function exactInteger(tag: ScalarTag): ScalarTag {
  return {
    ...tag,
    resolve(text, onError, options) {
      const value = tag.resolve(text, onError, options);
      if (typeof value !== 'number' || Number.isSafeInteger(value) || Math.abs(value) >= widestInteger) return value;
      return int64Of(tag.resolve(text, onError, { ...options, intAsBigInt: true }) as bigint);
    },
  };
}

/** The tags Kubernetes' YAML knows; a lone dot is text. */
export const kubernetesTags = ((tags: Tags) => {
  const kept = tags.filter((tag) => typeof tag === 'string' || (!unusual.has(tag.tag) && (tag as { format?: string }).format !== 'TIME'));
  return kept.map((tag) => {
    if (typeof tag === 'string' || !('test' in tag)) return tag;
    if (tag.tag === 'tag:yaml.org,2002:int') return exactInteger(tag as ScalarTag);
    if (tag.tag !== 'tag:yaml.org,2002:float' || !tag.test?.test('.')) return tag;
    return { ...tag, test: /^[-+]?(?:[0-9][0-9_]*\.[0-9_]*|\.[0-9][0-9_]*)$/ };
  });
}) satisfies SchemaOptions['customTags'];

/** The value of a text. Throws YAMLParseError. */
export const readYaml = (text: string): unknown =>
  readPlainYaml(text) ?? (parse(text, { version: '1.1', logLevel: 'error', customTags: kubernetesTags }) as unknown);

/** Why `readYaml` refused a text, in the words of Go's parser. */
export const whyUnreadable = (error: unknown, text: string): string =>
  (error instanceof YAMLParseError && yamlComplaint([error], text)) || String(error);

/** The text of a value. */
export const writeYaml = (value: object): string =>
  writePlainYaml(value) ?? stringify(value, { version: '1.1', customTags: kubernetesTags, lineWidth: 0, indentSeq: false });
