import { describe, expect, it } from 'vitest';
import { parseAuditPolicy } from '../../../../../src/control-plane/apiserver/audit/policy.ts';

const policy = (rules: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\n${rules}`;

describe('an audit policy', () => {
  it.each([
    [
      'kind: Policy\napiVersion: audit.k8s.io/v1beta1',
      'failed decoding: no kind "Policy" is registered for version "audit.k8s.io/v1beta1"',
    ],
    [policy('rules: []'), 'loaded illegal policy with 0 rules'],
    [
      policy('rules: [{level: All}]'),
      'rules[0].level: Unsupported value: "All": supported values: "None", "Metadata", "Request", "RequestResponse"',
    ],
  ])('%j is refused', (text, why) => {
    expect(() => parseAuditPolicy(text)).toThrow(why);
  });
});
