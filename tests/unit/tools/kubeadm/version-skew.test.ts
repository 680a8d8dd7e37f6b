// @covers src/kubernetes/releases/versions.ts
import { expect, it } from 'vitest';
import { CURRENT, minorNumber, releaseNamed } from '#releases';
import { checkVersions, requireSupportedVersion, upgradeProblems } from '../../../../src/tools/kubeadm/version-skew.ts';

const kubeadm = releaseNamed(CURRENT);
/** The version that is `offset` minor versions from kubeadm's. */
const minor = (offset: number, patch = '0'): string => `v1.${minorNumber(kubeadm.version) + offset}.${patch}`;
const problems = (change: Partial<Parameters<typeof upgradeProblems>[0]>): ReturnType<typeof upgradeProblems> =>
  upgradeProblems({ kubeadm, current: minor(-1), target: kubeadm.version, kubelets: [minor(-3)], allowsUnstable: false, ...change });

it('allows an upgrade by one minor version, with kubelets that are three behind', () => {
  expect(problems({})).toEqual({ fatal: [], skippable: [] });
});

it.each([
  ['can upgrade only 1 minor version at a time', { current: minor(-2) }],
  ['at least one minor release higher than the kubeadm minor release', { current: minor(0), target: minor(1) }],
])('refuses an upgrade even with --force: %s', (text, change) => {
  expect(problems(change).fatal).toEqual([expect.stringContaining(text)]);
});

it.each([
  ['is higher than the kubeadm version', { target: minor(0, '99') }],
  ['can only be used to upgrade to', { target: minor(-1, '1') }],
  ['is an unstable version', { target: minor(0, '0-rc.1') }],
  ['kubelets in this cluster that are too old', { kubelets: [minor(-4)] }],
])('needs --force for an upgrade: %s', (text, change) => {
  expect(problems(change)).toEqual({ fatal: [], skippable: [expect.stringContaining(text)] });
});

it('deploys a control plane that is at most one minor version older than kubeadm', () => {
  expect(() => requireSupportedVersion(kubeadm, minor(-1))).not.toThrow();
  expect(() => requireSupportedVersion(kubeadm, minor(-2))).toThrow('only supports deploying clusters with the control plane version >=');
});

it('fails the preflight checks for a kubelet that is newer than the control plane', () => {
  expect(checkVersions(kubeadm, minor(0), minor(0))).toEqual([]);
  expect(checkVersions(kubeadm, minor(-1), minor(0))).toMatchObject([{ check: 'KubeletVersion' }]);
});
