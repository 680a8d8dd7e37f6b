/** Reloads the client CA bundles when their files change, without a restart (apiserver's dynamiccertificates). */
import { parseCertificates } from '#client';
import type { Certificate, Process } from '#host';
import { errorMessage } from '#stdlib';
import { authenticationConfig } from '../bootstrap/authentication-config.ts';
import type { Core } from '../core.ts';
import { reloadableFile } from '../reloadable-file.ts';

/** The delay before a changed file is reloaded, because a shell empties a file before it writes the new content. */
const SETTLE_MS = 100;
const RETRY_MS = 10_000;

const BUNDLES = [
  { name: 'client-ca-bundle', cas: 'clientCas', pem: 'clientCaPem' },
  { name: 'request-header', cas: 'requestHeaderCas', pem: 'requestHeaderCaPem' },
] as const;

/** The paths in `--client-ca-file` and `--requestheader-client-ca-file`. */
export type AuthorityFiles = Readonly<Record<(typeof BUNDLES)[number]['cas'], string | undefined>>;

/** Reloads the CA bundles into `core.config` when their files change. Returns a getter for the CAs that a TLS handshake should trust. */
export function followClientAuthorities(
  { files, crypto, clock }: Process,
  core: Core,
  paths: AuthorityFiles,
): () => readonly Certificate[] {
  const { config } = core;
  let trusted: readonly Certificate[] | undefined;
  const parse = (text: string): readonly Certificate[] => parseCertificates(crypto, text);
  const publish = (): void => {
    authenticationConfig(core).catch((error: unknown) => {
      core.log('error', `kube-system/extension-apiserver-authentication failed with : ${errorMessage(error)}`);
      clock.after(RETRY_MS, publish);
    });
  };
  for (const { name, cas, pem } of BUNDLES) {
    const path = paths[cas];
    if (!path) continue;
    const file = reloadableFile(files, path, { text: config[pem], value: config[cas] }, parse);
    const reload = (): void => {
      try {
        if (!file.reload()) return;
      } catch (error) {
        return core.log('error', `${name}::${path} failed with : ${errorMessage(error)}`);
      }
      config[cas] = file.value;
      config[pem] = file.text;
      trusted = undefined;
      publish();
    };
    files.watch(path, () => void clock.after(SETTLE_MS, reload));
  }
  return () => (trusted ??= [...config.clientCas, ...config.requestHeaderCas]);
}
