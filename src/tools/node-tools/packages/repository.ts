/** The lab stands in for pkgs.k8s.io, which has one repository for each minor version and one signing key for all of them. */
import { MINORS, releaseNamed, type Release } from '#releases';
import type { Outside } from '#shell';
import { encodeBase64 } from '#stdlib';
import { KUBERNETES_REVISION, kubernetesPackages } from './database.ts';

export const PACKAGE_HOST = 'pkgs.k8s.io';
export const KEY_ID = '234654DA9A296436';
/** This isn't an OpenPGP key. apt trusts a keyring that contains it. */
export const SIGNING_KEY = `\u0001lab key ${KEY_ID} for ${PACKAGE_HOST}\n`;
export const LISTS_DIRECTORY = '/var/lib/apt/lists';
export const DEBIAN_INDEX = { path: `${LISTS_DIRECTORY}/deb.debian.org_dists_bookworm_InRelease`, text: 'Origin: Debian\nSuite: stable\n' };

export const repositoryUrl = (minor: string): string => `https://${PACKAGE_HOST}/core:/stable:/v${minor}/deb`;

export function releaseAt(url: string): Release | undefined {
  const minor = MINORS.find((each) => repositoryUrl(each) === url);
  return minor && releaseNamed(minor);
}

/** `apt-get update` stores a repository's index at this path. */
export const indexPath = (url: string): string => `${LISTS_DIRECTORY}/${url.replace(/^\w+:\/\//, '').replaceAll('/', '_')}_Packages`;

export function indexText(release: Release): string {
  const patches = Array.from({ length: release.newestPatch + 1 }, (_, patch) => `${release.minor}.${patch}${KUBERNETES_REVISION}`);
  return kubernetesPackages(release)
    .flatMap(({ name, version, isHeld }) => (isHeld ? patches : [version]).map((each) => `Package: ${name}\nVersion: ${each}\n`))
    .join('\n');
}

/** Serves the signing key and the indexes to curl and wget. Like the real server, it answers 403 for what it doesn't have. */
export const packageRepositoryPage: Outside = (_process, { host, href }) => {
  if (host !== PACKAGE_HOST) return Promise.resolve(undefined);
  const release = releaseAt(href.slice(0, href.lastIndexOf('/')));
  if (release && href.endsWith('/Packages')) return Promise.resolve(indexText(release));
  if (release && href.endsWith('/Release.key'))
    return Promise.resolve(`-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n${encodeBase64(SIGNING_KEY)}\n-----END PGP PUBLIC KEY BLOCK-----\n`);
  return Promise.resolve({ status: 403, contentType: 'text/plain', bytes: new TextEncoder().encode('Access Denied\n') });
};
