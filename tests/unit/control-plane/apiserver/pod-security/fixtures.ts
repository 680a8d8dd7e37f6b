/** Checks pods against a Pod Security Standard. */
import type { PodSpec } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { detailText, violations, type LevelVersion } from '../../../../../src/control-plane/apiserver/pod-security/policy.ts';

export const violationText = (level: LevelVersion['level'], spec: object, annotations = {}): string =>
  detailText(violations(releaseNamed(CURRENT), { level, version: 'latest' }, { containers: [], ...spec } as PodSpec, annotations));

/** Builds the containers `a`, `b` and so on, with these security contexts. */
export const containersWith = (...contexts: object[]): { containers: object[] } => ({
  containers: contexts.map((securityContext, index) => ({ name: 'abc'[index], securityContext })),
});
