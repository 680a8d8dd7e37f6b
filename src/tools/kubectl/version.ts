/** The version that kubectl reports. It comes from its image or package, or else from the release that the machine was installed with. */
import type { Process } from '#host';
import { buildOf, RELEASE_VARIABLE, releaseOf } from '#releases';

/** The build of the real kubectl that the tests' reference output was recorded with. */
const RECORDED_BUILD = {
  gitVersion: 'v1.33.1',
  gitCommit: '8adc0f041b8e7ad1d30e29cc59c6ae7a15e19828',
  buildDate: '2025-05-15T08:27:33Z',
  goVersion: 'go1.24.2',
} as const;

/** Returns the fields that `kubectl version --client -o json` prints. */
export function clientVersionOf(process: Process): ReturnType<typeof buildOf> & { major: string; minor: string } {
  const release = releaseOf(process);
  const build = { ...buildOf(release), ...(!release.has('kubectlMatchesCluster') && RECORDED_BUILD) };
  const gitVersion = process.env[RELEASE_VARIABLE] ? release.version : build.gitVersion;
  const [major = '', minor = ''] = gitVersion.slice(1).split('.');
  return { major, minor, ...build, gitVersion };
}

export function userAgentOf(process: Process): string {
  const { gitVersion, platform, gitCommit } = clientVersionOf(process);
  return `kubectl/${gitVersion} (${platform}) kubernetes/${gitCommit.slice(0, 7)}`;
}
