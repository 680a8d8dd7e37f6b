// What refused updates of pods, templates and claims are answered with: values and differences as Kubernetes' internal types have them.
import type { GoValue } from '#apimachinery';
import type { Release } from '#releases';
import { goDifference } from '../go/difference.ts';
import { goSyntax } from '../go/syntax.ts';
import type { PodSpec, PodTemplateSpec } from '../types.ts';
import { jsonDifference } from '../go/json.ts';

const differenceIn = (release: Release): typeof goDifference => (release.has('printsValuesAsJson') ? jsonDifference : goDifference);

/** What shares namespaces with the host or between containers is part of the security context inside Kubernetes. */
function internalSpec(spec: PodSpec): object {
  const { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers, securityContext, ...rest } = spec;
  return { ...rest, securityContext: { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers, ...securityContext } };
}

/** What changed in a pod's spec. */
export function podSpecDifference(before: PodSpec, now: PodSpec, release: Release): string {
  return differenceIn(release)('PodSpec', internalSpec(before), internalSpec(now));
}

/** A whole template as a bad value. */
export function goPodTemplate(template: PodTemplateSpec): GoValue {
  return goSyntax('PodTemplateSpec', { ...template, ...(template.spec ? { spec: internalSpec(template.spec) } : {}) });
}

/** What changed in a claim's spec. */
export function claimSpecDifference(before: object, now: object, release: Release): string {
  return differenceIn(release)('PersistentVolumeClaimSpec', before, now);
}
