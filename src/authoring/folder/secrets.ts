/**
 * Recognizes private keys and kubeconfigs by their content, also inside the base64 of a Secret, and the files in which the lab exports
 * people's work. Only those are also looked for in zip archives.
 */
import { zipEntries, ZipError } from '#stdlib/zip';
import { isMarkdown } from './paths.ts';

const KEY_HEADER = /----[- ]BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY|PuTTY-User-Key-File-\d|AGE-SECRET-KEY-1/g;
const BASE64_RUN = /[A-Za-z0-9+/]{40,65536}/g;
/**
 * Matches the first bytes, in hex, of a binary private key: a DER sequence that starts with a version (PKCS #1, #8, #12 or SEC 1), or a
 * Java key store (`feedfeed`).
 */
const BINARY_KEY = /^(30([0-7].|81..|82....|80)02010[013](30|02|04)|feedfeed)/;
const KEY_BODY_WITHIN = 300;
/** Matches a kubeconfig's credential, but no variable, placeholder, or word such as `dummy`. */
const CREDENTIAL =
  /\b(token|secret)["']? *:[\s>|"'-]{0,40}[\w.~+/-]{16}|key-data["']? *: *["']?[\w+/]{40}|\bpassword["']? *: *["']?[^\s"'$<{]/;

export const LAB_RESULTS = 'results or a cluster that the lab saved';
const RESULTS_WITHIN = 256 * 1024;
/** As in the class view: a student's zip is inside the platform's, which a teacher may have zipped again. */
const ARCHIVE_DEPTH_MAX = 3;
const UNPACKED_BYTES_MAX = 256 * 1024 ** 2;
/** A file has to match every pattern of a row. */
const RESULTS = [
  [/^tabernetes cluster \d+\n/],
  [/^\s*\{/, /"kind"\s*:\s*"tabernetes-progress"/],
  [/^\s*\{/, /"format"\s*:\s*\d/, /"name"\s*:/, /"lessons"\s*:/],
  // A class's CSV file, also after a spreadsheet has saved it.
  [
    /^([^\n]*\n){0,2}(.{0,2000}[,;\t])?[" ]{0,3}(Lessons finished|Beendete Lektionen)[" ]{0,3}[,;\t\r\n]/,
    /[,;\t][" ]{0,3}(Correct predictions|Richtige Vermutungen)/,
  ],
  // In a course's own language, it's known by its columns "X" and "X (out of)", a row of totals, and its quotes or results files.
  [/^.{0,500}[,;\t]"?([^",;\t\n]{1,100})"?[,;\t]"?\1 \(/, /^[^\n]*\n.{1,200}?([,;\t]\d{1,9}){6}/, /^"|\.json"?\r?$/m],
];

const hasAll = (text: string, ...patterns: RegExp[]): boolean => patterns.every((pattern) => pattern.test(text));

/**
 * Returns the kind of secret in a text: a private key or a kubeconfig. A page may just be explaining the format, and a script may write or
 * check it. So in a page or a committed file that the course uses, the match must include something that looks like a real key or token.
 */
function secretInText(text: string, isPage: boolean, isWanted: boolean): string | undefined {
  for (const { index } of text.matchAll(KEY_HEADER))
    if (!(isPage || isWanted) || text.slice(index, index + KEY_BODY_WITHIN).search(BASE64_RUN) >= 0) return 'private key';
  if (hasAll(text, /"kty"\s*:/, /"d"\s*:\s*"[\w-]{40}/)) return 'private key';
  const hasUsers = hasAll(text, /\busers["']?\s*:/, /\buser["']?\s*:/);
  if (isPage) return hasUsers && /\btoken["']?: ["']?[\w.~-]{32}/.test(text) ? 'kubeconfig' : undefined;
  const isKubeconfig =
    hasAll(text, /^kind: *["']?Config\b|"kind"\s*:\s*"Config"/m, /\b(clusters|users|contexts)["']?\s*:/) ||
    (hasUsers && hasAll(text, /\bclusters["']?\s*:/, /\bserver["']?\s*:/));
  return isKubeconfig && (!isWanted || CREDENTIAL.test(text)) ? 'kubeconfig' : undefined;
}

/**
 * Returns a text in which a file's ASCII characters can be searched, whatever its encoding. The repetitions are bounded, because a match of
 * many megabytes can overflow the engine's stack.
 */
export const asciiOf = (bytes: Buffer): string =>
  bytes
    .toString('latin1')
    .replace(/\0{1,4096}/g, '')
    .replace(/^[\x80-\xff]{1,4096}/, '');

const isResults = (text: string): boolean => RESULTS.some((patterns) => hasAll(text.slice(0, RESULTS_WITHIN), ...patterns));

export const isZip = (bytes: Buffer): boolean => bytes.toString('latin1', 0, 4) === 'PK\x03\x04';

/** Returns false if `search` meets an archive or entry that is damaged or encrypted. Such a file is published like any other. */
function ifReadable(search: () => boolean): boolean {
  try {
    return search();
  } catch (error) {
    if (error instanceof ZipError) return false;
    throw error;
  }
}

/** Whether a zip archive holds a file in which the lab exported people's work, under any name. */
export function hasResultsInside(archive: Buffer): boolean {
  let bytesLeft = UNPACKED_BYTES_MAX;
  function search(bytes: Buffer, depth: number): boolean {
    if (!isZip(bytes)) return isResults(asciiOf(bytes.subarray(0, RESULTS_WITHIN)));
    if (depth === ARCHIVE_DEPTH_MAX) return false;
    for (const entry of zipEntries(bytes)) {
      if (entry.sizeBytes > bytesLeft) continue;
      bytesLeft -= entry.sizeBytes;
      if (ifReadable(() => search(Buffer.from(entry.read()), depth + 1))) return true;
    }
    return false;
  }
  return ifReadable(() => search(archive, 0));
}

/** Returns what kind of secret a file holds, if any. `isWanted` says that Git tracks it and the course uses it. */
export function secretIn(path: string, bytes: Buffer, isWanted = false): string | undefined {
  if (BINARY_KEY.test(bytes.toString('hex', 0, 8))) return 'private key';
  const text = asciiOf(bytes);
  if (isResults(text)) return LAB_RESULTS;
  const decoded = (): string => Array.from(text.matchAll(BASE64_RUN), ([run]) => Buffer.from(run, 'base64').toString('latin1')).join('');
  return secretInText(text, isMarkdown(path), isWanted) ?? secretInText(decoded(), isMarkdown(path), isWanted);
}
