/** openssl builds the extensions of a certificate or a request from a section of its configuration, and reads them back to print them. */
import {
  derExtension,
  EXTENSION_REQUEST,
  oidText,
  readDer,
  type Certificate,
  type DerValue,
  type DistinguishedName,
  type Process,
} from '#host';
import { decodeBase64 } from '#stdlib';
import { OpensslError } from './command.ts';
import type { Sections } from './configuration.ts';
import { EXTENSION_KINDS, type Item, type KeyIdentifiers } from './extension-kinds.ts';
import { bytesOfNumber, hexPairs } from './numbers.ts';

const childrenOf = (value: DerValue | undefined): DerValue[] => (value ? readDer(value.content) : []);
const signedFields = (bytes: Uint8Array): DerValue[] => childrenOf(childrenOf(readDer(bytes)[0])[0]);
const listIn = (holder: DerValue | undefined): Uint8Array[] => childrenOf(childrenOf(holder)[0]).map(({ whole }) => whole);

export const certificateExtensions = ({ der }: Certificate): Uint8Array[] => listIn(signedFields(der).find(({ tag }) => tag === 0xa3));

/** Returns the extensions in a signing request. `pem` must be a valid request. */
export function requestedExtensions(pem: string): Uint8Array[] {
  const bytes = decodeBase64(/REQUEST-----([^-]+)/.exec(pem)![1]!.replace(/\s/g, ''));
  const attributes = childrenOf(signedFields(bytes)[3]).map(childrenOf);
  return listIn(attributes.find(([oid]) => oidText(oid!.content) === EXTENSION_REQUEST)?.[1]);
}

function decode(extension: Uint8Array) {
  const parts = childrenOf(readDer(extension)[0]);
  const oid = oidText(parts[0]!.content);
  const kind = EXTENSION_KINDS.find((each) => each.oid === oid);
  return { name: kind?.name ?? oid, kind, isCritical: parts.length > 2, content: childrenOf(parts.at(-1))[0]!.content };
}

/** Prints all extensions, or those with the given names. */
export const extensionLines = (extensions: readonly Uint8Array[], indent: number, names?: readonly string[]): string[] =>
  extensions
    .map(decode)
    .filter(({ name }) => names?.includes(name) ?? true)
    .flatMap(({ name, kind, isCritical, content }) => [
      `${kind?.title ?? name}: ${isCritical ? 'critical' : ''}`,
      ...(kind?.print(content) ?? hexPairs(content)).split('\n').map((line) => `    ${line}`),
    ])
    .map((line) => ' '.repeat(indent) + line);

/** Returns the settings in an extension section, or none if `name` is undefined. Throws if the section doesn't exist. */
export function extensionSection(sections: Sections, name: string | undefined): ReadonlyMap<string, string> {
  const section = name === undefined ? new Map<string, string>() : sections.get(name);
  if (!section) throw new OpensslError(`Error checking extension section ${name}`);
  return section;
}

function itemsOf(text: string, sections: Sections): Item[] {
  if (text.startsWith('@')) return [...(sections.get(text.slice(1)) ?? [])];
  return text.split(',').map((item) => {
    const [name = '', ...rest] = item.split(':');
    return [name.trim(), rest.join(':').trim()];
  });
}

interface ExtensionPlan {
  readonly settings: ReadonlyMap<string, string>;
  readonly sections: Sections;
  /** The extensions copied from a signing request. `settings` overrides them. */
  readonly copied?: readonly Uint8Array[];
  readonly subject: DistinguishedName;
  readonly publicKey: Uint8Array;
  /** The new certificate's serial number. It's undefined for a signing request. */
  readonly serialNumber?: Uint8Array;
  /** The signing CA. It's undefined for a self-signed certificate. */
  readonly authority?: Certificate | undefined;
}

function keyIdentifiersOf({ crypto }: Process, { subject, publicKey, serialNumber, authority }: ExtensionPlan): KeyIdentifiers {
  const subjectKeyId = crypto.digest('sha1', publicKey);
  if (!serialNumber) return { subjectKeyId };
  if (!authority) return { subjectKeyId, issuer: { keyId: subjectKeyId, issuedBy: subject, serial: serialNumber } };
  const stated = certificateExtensions(authority)
    .map(decode)
    .find(({ name }) => name === 'subjectKeyIdentifier');
  const keyId = stated?.content ?? crypto.digest('sha1', authority.publicKey);
  return { subjectKeyId, issuer: { keyId, issuedBy: authority.issuer, serial: bytesOfNumber(BigInt(`0x${authority.serial}`)) } };
}

/** Encodes the extensions. A certificate that has any also gets key identifiers, as in OpenSSL 3.0. */
export async function buildExtensions(process: Process, plan: ExtensionPlan): Promise<Uint8Array[]> {
  const built = new Map(plan.copied?.map((extension) => [decode(extension).name, extension]));
  const settings = new Map(plan.settings);
  if (plan.serialNumber && built.size + settings.size > 0) {
    if (!settings.has('subjectKeyIdentifier')) settings.set('subjectKeyIdentifier', 'hash');
    if (plan.authority && !settings.has('authorityKeyIdentifier')) settings.set('authorityKeyIdentifier', 'keyid');
  }
  const keyIdentifiers = keyIdentifiersOf(process, plan);
  for (const [name, value] of settings) {
    const kind = EXTENSION_KINDS.find((each) => each.name === name);
    if (!kind) await process.stderr.write(`Warning: the lab doesn't support the extension ${name}, and leaves it out\n`);
    if (!kind || (value === 'none' && name.endsWith('KeyIdentifier'))) continue;
    const text = value.replace(/^critical\s*,\s*/, '');
    try {
      const items = itemsOf(text, plan.sections);
      if (items.length === 0) throw new OpensslError(`invalid extension string: ${text}`);
      built.set(name, derExtension(kind.oid, text !== value, kind.encode(items, keyIdentifiers, text)));
    } catch (error) {
      if (!(error instanceof OpensslError)) throw error;
      throw new OpensslError(`${error.message}\nerror in extension: name=${name}, value=${value}`);
    }
  }
  return [...built.values()];
}
