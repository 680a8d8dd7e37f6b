/** Reads the certificates and keys that a component's flags name. Each function throws an Error with the real component's message. */
import { FileError, keyPairOf, PemError, type Certificate, type Crypto, type Files, type Identity } from '#host';
import { errorMessage } from '#stdlib';

interface Source {
  readonly files: Files;
  readonly crypto: Crypto;
}

/** Puts `context` in front of an error's message, as Go programs do at each level. */
export function explaining<T>(context: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new Error(`${context}: ${errorMessage(cause)}`, { cause });
  }
}

export function readFlagFile(files: Files, path: string): string {
  try {
    return files.readText(path);
  } catch (cause) {
    throw cause instanceof FileError ? new Error(`open ${path}: ${cause.message}`, { cause }) : cause;
  }
}

export function parseCertificates(crypto: Crypto, pem: string): readonly Certificate[] {
  const certificates = crypto.certificatesFromPem(pem);
  if (certificates.length === 0) throw new Error('data does not contain any valid RSA or ECDSA certificates');
  return certificates;
}

/** `purpose` is the bundle's name in errors, such as `client-ca-bundle`. */
export function readCaBundle({ files, crypto }: Source, purpose: string, path: string): readonly Certificate[] {
  const pem = readFlagFile(files, path);
  const name = JSON.stringify(`${purpose}::${path}`);
  if (!pem) throw new Error(`missing content for CA bundle ${name}`);
  return explaining(`error loading CA bundle for ${name}`, () => parseCertificates(crypto, pem));
}

/** `purpose` is the pair's name in errors, such as `serving-cert`. */
export function readKeyPair({ files, crypto }: Source, purpose: string, certificatePath: string, keyPath: string): Identity {
  const certificate = readFlagFile(files, certificatePath);
  const key = readFlagFile(files, keyPath);
  if (!certificate || !key) throw new Error(`missing content for serving cert "${purpose}::${certificatePath}::${keyPath}"`);
  return keyPairOf(crypto, certificate, key);
}

export function readPrivateKey({ files, crypto }: Source, path: string): Identity['key'] {
  const pem = readFlagFile(files, path);
  try {
    return crypto.keyFromPem(pem);
  } catch (cause) {
    if (!(cause instanceof PemError)) throw cause;
    throw new Error(`error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`, { cause });
  }
}
