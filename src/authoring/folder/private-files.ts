/**
 * Guesses which files of a working folder aren't meant for learners. Unlike those of secrets.ts, these signs also fit a course's sample
 * files, so most count only if Git doesn't track the file.
 */
import { basename } from 'node:path';
import { isMarkdown } from './paths.ts';
import type { Scan } from './scan.ts';
import { asciiOf, LAB_RESULTS } from './secrets.ts';

const LOOKS_PRIVATE = 'untracked, and looks private';
const ENCRYPTED = 'encrypted in Git';
export const IN_OUTPUT = 'untracked, and in the output folder';
export const PRIVATE_REASONS: readonly string[] = [LOOKS_PRIVATE, ENCRYPTED, IN_OUTPUT, LAB_RESULTS];

const TEMPLATE_NAME = /(^|[._-])(example|sample|template|dist)(\.\w+)?$/i;
const PRIVATE_NAMES = [
  /\.(env|envrc|tfstate|tfvars|tfplan|kdbx|p12|pfx|jks|keystore|ovpn|har|tabernetes)($|[.~])/i,
  /^(credentials\.ya?ml|client_secret.*\.json)$/i,
  /^(_?netrc|npmrc|pgpass|htpasswd|env\.(local|prod|production))$/i,
  /(^|[._ -])(credentials?|creds|passwords?|secrets?|tokens?|(api|access)[_-]?keys?)(\.(txt|json|csv|xlsx?|ini|toml|properties))?$/i,
  /(^|[._ -])(grades?|gradebook|marks|roster|students|attendance|noten|notenliste|teilnehmer)([._ \d-].*)?\.(csv|tsv|txt|xlsx?|ods|numbers|pdf)$/i,
];
/** A file has to match every pattern of a row. */
const PRIVATE_CONTENTS = [
  [/aws_secret_access_key["']? *[=:]/i],
  [/"auths"\s*:/, /"(auth|password|identitytoken)"\s*:/],
  [/"terraform_version"\s*:/, /"(lineage|resources)"\s*:/],
  [/\b(gh[pousr]_\w{36}|github_pat_\w{22}|glpat-[\w-]{20}|xox[bp]-\d{8}|npm_[A-Za-z0-9]{36})/],
];

export function looksPrivate(path: string, bytes: Buffer): boolean {
  const name = basename(path);
  if (isMarkdown(name)) return false;
  if (!TEMPLATE_NAME.test(name) && PRIVATE_NAMES.some((pattern) => pattern.test(name))) return true;
  const text = asciiOf(bytes);
  return PRIVATE_CONTENTS.some((patterns) => patterns.every((pattern) => pattern.test(text)));
}

/** Returns the reason to keep a file from learners, unless `files.include` or a command names it. `onNamed` gets one that looks private. */
export function whyPrivate(
  { files, tracking, sharedOutputs }: Scan,
  path: string,
  bytes: Buffer,
  onNamed?: (path: string) => void,
): string | undefined {
  const { source, isListed, isTracked, isUsed } = files.get(path)!;
  if (isListed) return undefined;
  // Nothing else would report an encrypted file, so a command isn't enough to publish it.
  if (tracking.isEncrypted(source)) return ENCRYPTED;
  const isSuspect = !isTracked && looksPrivate(source, bytes);
  if (isUsed && isSuspect) onNamed?.(path);
  if (isUsed) return undefined;
  if (isTracked || isMarkdown(source)) return undefined;
  if (isSuspect) return LOOKS_PRIVATE;
  return sharedOutputs.some((out) => path.startsWith(out)) ? IN_OUTPUT : undefined;
}
