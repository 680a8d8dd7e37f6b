/** Parses openssl's configuration files, -subj and -addext, which supply a certificate's names and extensions. */
import type { DistinguishedName } from '#host';
import { OpensslError } from './command.ts';

const VALUE_LENGTH_MAX = 65_536;

/** A configuration's sections by name. Settings before the first section are under ''. */
export type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Reads a configuration file, and expands `$name`, `${section::name}` and `$ENV::NAME`. */
export function parseSections(text: string, env: Readonly<Record<string, string>>): Sections {
  const sections = new Map<string, Map<string, string>>([['', new Map()]]);
  let current = sections.get('')!;
  const expand = (whole: string, section: string | undefined, name: string): string => {
    const value = (section === 'ENV' ? env[name] : (section ? sections.get(section) : current)?.get(name)) ?? sections.get('')!.get(name);
    if (typeof value !== 'string') throw new OpensslError(`Error in the config file: variable has no value: ${whole}`);
    if (value.length > VALUE_LENGTH_MAX) throw new OpensslError('Error in the config file: variable expansion too long');
    return value;
  };
  for (const raw of text.replace(/\\\n/g, '').split('\n')) {
    const line = raw.replace(/^\s*[#;].*|\s+#.*$/, '').trim();
    const [, name] = /^\[\s*(.+?)\s*\]$/.exec(line) ?? [];
    if (name !== undefined) sections.set(name, (current = sections.get(name) ?? new Map<string, string>()));
    const [, key, value = ''] = /^([\w.]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (key !== undefined) current.set(key, /^(["'])(.*)\1$/.exec(value)?.[2] ?? value.replace(/\$[{(]?(?:(\w+)::)?(\w+)[})]?/g, expand));
  }
  return sections;
}

/** Long names of a distinguished name's attributes. */
const LONG_NAMES: Readonly<Record<string, string>> = {
  commonName: 'CN',
  countryName: 'C',
  localityName: 'L',
  stateOrProvinceName: 'ST',
  organizationName: 'O',
  organizationalUnitName: 'OU',
};

/** Builds a distinguished name from pairs such as `['CN', 'jane']`, and keeps their order. */
export function distinguishedName(pairs: readonly (readonly [string, string])[]): DistinguishedName {
  const attributes = pairs.map(([key, value]) => {
    const short = key.replace(/^\d+\./, '');
    return [LONG_NAMES[short] ?? short, value] as const;
  });
  const organizations = attributes.flatMap(([type, value]) => (type === 'O' ? [value] : []));
  return { commonName: attributes.findLast(([type]) => type === 'CN')?.[1] ?? '', organizations, attributes };
}

/** Parses a -subj value such as `/CN=jane/O=dev`. */
export function parseSubject(text: string): DistinguishedName {
  if (!text.startsWith('/'))
    throw new OpensslError(
      `name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  const parts = text.slice(1).match(/(\\.|[^/\\])+/g) ?? [];
  return distinguishedName(
    parts.map((part) => [part.slice(0, part.indexOf('=')), part.slice(part.indexOf('=') + 1).replace(/\\(.)/g, '$1')]),
  );
}

/** Parses the -addext values, such as `subjectAltName=DNS:web.example`. */
export const addedExtensions = (given: readonly string[]): ReadonlyMap<string, string> =>
  new Map(given.map((text) => [text.slice(0, text.indexOf('=')).trim(), text.slice(text.indexOf('=') + 1).trim()]));
