/** The expected errors are those of kube-apiserver 1.33. */
import { describe, expect, it } from 'vitest';
import { beforeUpdate, kindOf, type StrategyContext } from '#api';
import { formatFieldError, type KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { createRegexps } from '#stdlib/regexp';
import { defaulted, errorsOf } from '../errors-of.ts';

const ADMISSION = 'admissionregistration.k8s.io/v1';
const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] };
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('a webhook', () => {
  const configuration = (change: object): object => ({
    webhooks: [
      {
        name: 'a.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { url: 'https://hook.invalid/a' },
        rules: [rule],
        ...change,
      },
    ],
  });
  it.each([
    [{ name: '' }, 'name: Required value'],
    [{ rules: [{ ...rule, operations: [] }] }, 'rules[0].operations: Required value'],
    [{ rules: [{ ...rule, scope: 'web' }] }, 'scope: Unsupported value: "web": supported values: "*", "Cluster", "Namespaced"'],
    [{ rules: [{ ...rule, resources: ['things', '*/*'] }] }, "if '*/*' is present, must not specify other resources"],
    [{ admissionReviewVersions: ['web'] }, '[]string{"web"}: must include at least one of v1, v1beta1'],
    [{ admissionReviewVersions: ['v1', 'v1'] }, 'admissionReviewVersions[1]: Invalid value: "v1": duplicate version'],
    [{ clientConfig: { url: 'http://hook.invalid' } }, `"http": 'https' is the only allowed URL scheme`],
    [{ clientConfig: { url: 'https://hook.invalid/a?b=c' } }, '"b=c": query parameters are not permitted in the URL'],
    [{ clientConfig: { service: { name: 'a' } } }, 'service.name: Required value: service name is required'],
    [{ objectSelector: { matchExpressions: [{ key: 'a', operator: 'Equal' }] } }, 'not a valid selector operator'],
    [{ matchConditions: [{ name: 'a', expression: 'self.a' }] }, "undeclared reference to 'self'"],
  ])('is refused with %j', (change, error) => {
    expect(errorsOf(ADMISSION, 'ValidatingWebhookConfiguration', configuration(change))).toEqual(only(error));
  });
  it('can still be changed if an earlier version stored it with an error', () => {
    const stored = { admissionReviewVersions: ['web'] };
    const changed = configuration({ ...stored, timeoutSeconds: 31 });
    const kind = kindOf(ADMISSION, 'ValidatingWebhookConfiguration')!;
    const decoded = (body: object): KubeObject => defaulted(ADMISSION, kind.kind, body);
    const errors = beforeUpdate(kind, decoded(changed), decoded(configuration(stored)), {
      release: releaseNamed(CURRENT),
      regexps: createRegexps(),
    } as StrategyContext);
    expect(errors.map(formatFieldError)).toEqual(only('timeoutSeconds'));
  });
});
