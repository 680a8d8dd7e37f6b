import { expect, it } from 'vitest';
import { releaseNamed, CURRENT } from '#releases';
import {
  admissionFlagErrors,
  admissionFor,
  unimplementedAdmissionPlugins,
} from '../../../../../src/control-plane/apiserver/admission/index.ts';
import { defaultConfig } from '../../../../../src/control-plane/apiserver/config.ts';

const configWith = (enabledAdmission: string[], disabledAdmission: string[] = [], version: string = CURRENT) => ({
  ...defaultConfig,
  release: releaseNamed(version),
  enabledAdmission,
  disabledAdmission,
});
const names = (text: string): string[] => text.split(/\s+/);

it("runs the default plugins in kube-apiserver's order", () => {
  expect(admissionFor(configWith([]))).toMatchObject({
    mutating:
      names(`NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition Priority DefaultTolerationSeconds DefaultStorageClass
      StorageObjectInUseProtection RuntimeClass DefaultIngressClass PodTopologyLabels MutatingAdmissionPolicy MutatingAdmissionWebhook`),
    validating: names(`LimitRanger ServiceAccount PodSecurity Priority PersistentVolumeClaimResize RuntimeClass CertificateApproval
      CertificateSigning CertificateSubjectRestriction PodResizeValidator ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota`),
  });
});

it.each([
  ...names('AlwaysAdmit AlwaysDeny AlwaysPullImages DenyServiceExternalIPs ExtendedResourceToleration LimitPodHardAntiAffinityTopology'),
  ...names('NamespaceAutoProvision NamespaceExists NodeRestriction PodNodeSelector'),
])('runs %s when it is enabled', (name) => {
  const { mutating, validating } = admissionFor(configWith([name]));
  expect([...mutating, ...validating]).toContain(name);
});

it('skips a disabled plugin, and one that the release lacks', () => {
  expect(admissionFor(configWith([], ['Priority'])).mutating).not.toContain('Priority');
  expect(admissionFor(configWith(['PodTopologyLabels'], [], '1.33')).mutating).not.toContain('PodTopologyLabels');
});

it.each([
  [['EventRateLimit', 'AlwaysDeny'], ['Priority'], []],
  [['A'], ['B'], ['enable-admission-plugins plugin "A" is unknown', 'disable-admission-plugins plugin "B" is unknown']],
  [
    ['Priority', 'AlwaysDeny'],
    ['AlwaysDeny', 'Priority'],
    ['[AlwaysDeny Priority] in enable-admission-plugins and disable-admission-plugins overlapped'],
  ],
])('validates enabling %j and disabling %j', (enabled, disabled, errors) => {
  expect(admissionFlagErrors(configWith(enabled, disabled))).toEqual(errors);
});

it('lists the enabled plugins that have no effect', () => {
  expect(unimplementedAdmissionPlugins(configWith(['EventRateLimit', 'AlwaysDeny']))).toEqual(['EventRateLimit']);
});
