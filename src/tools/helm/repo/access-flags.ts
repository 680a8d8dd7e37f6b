/** The flags that say how to connect to a chart repository. */
import { resolvePath } from '#shell';
import { defineFlag, type FlagSpec, type Invocation } from '../command.ts';
import type { Access } from './download.ts';

/** Flag options that mark a flag for signing or verifying charts as unsupported. */
export const NO_SIGNATURES = { unsupported: "the lab's Helm can't sign or verify charts" };

/** Credentials and TLS settings. */
export const ACCESS_FLAGS: readonly FlagSpec[] = [
  defineFlag('username', 'string', 'the user name for the repository'),
  defineFlag('password', 'string', 'the password for the repository'),
  defineFlag('ca-file', 'string', "the file with the certificate authority that signed the repository's certificate"),
  defineFlag('cert-file', 'string', 'the client certificate to show to the repository'),
  defineFlag('key-file', 'string', "the client certificate's private key"),
  defineFlag('insecure-skip-tls-verify', 'bool', "don't verify the repository's certificate"),
  defineFlag('pass-credentials', 'bool', 'also send the credentials to other servers that the index refers to'),
];

/** The flags of every command that downloads charts. */
export const DOWNLOAD_FLAGS: readonly FlagSpec[] = [
  ...ACCESS_FLAGS,
  defineFlag('plain-http', 'bool', 'connect to an OCI registry without TLS', { ineffective: 'the lab has no OCI registry' }),
  defineFlag('verify', 'bool', "verify the chart's signature", NO_SIGNATURES),
  defineFlag('keyring', 'string', 'the file with the keys for signatures', NO_SIGNATURES),
];

/** Returns a repository's connection settings, with every field set. Flags override the saved values. */
export function accessWithFlags({ flags, process }: Invocation, saved: Access): Required<Access> {
  const path = (flag: string): string => flags.text(flag) && resolvePath(process.cwd, flags.text(flag));
  return {
    url: saved.url,
    username: flags.text('username') || (saved.username ?? ''),
    password: flags.text('password') || (saved.password ?? ''),
    caFile: path('ca-file') || (saved.caFile ?? ''),
    certFile: path('cert-file') || (saved.certFile ?? ''),
    keyFile: path('key-file') || (saved.keyFile ?? ''),
    insecure_skip_tls_verify: flags.on('insecure-skip-tls-verify', saved.insecure_skip_tls_verify === true),
    pass_credentials_all: flags.on('pass-credentials', saved.pass_credentials_all === true),
  };
}
