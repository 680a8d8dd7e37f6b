import { describe, expect, test } from 'vitest';
import { errorsOf } from '../errors-of.ts';

describe('structures in refusals', () => {
  test('are shown as Go prints them', () => {
    const pod = (spec: object, container: object = {}) => ({ spec: { containers: [{ name: 'c', image: 'i', ...container }], ...spec } });

    const securityContext = { privileged: true, allowPrivilegeEscalation: false };
    expect(errorsOf('v1', 'Pod', pod({}, { securityContext }))).toEqual([
      expect.stringMatching(
        /^spec\.containers\[0\]\.securityContext: Invalid value: core\.SecurityContext\{Capabilities:\(\*core\.Capabilities\)\(nil\), Privileged:\(\*bool\)\(0xc0[0-9a-f]{8}\), .*: cannot set `allowPrivilegeEscalation` to false and `privileged` to true$/,
      ),
    ]);
  });
});
