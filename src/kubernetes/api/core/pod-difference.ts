// Formats the values and diffs in immutability errors for pods, templates and claims, using Kubernetes' internal Go types.
import type { GoValue } from '#apimachinery';
import type { Release } from '#releases';
import { goDifference } from '../go/difference.ts';
import { goSyntax } from '../go/syntax.ts';
import type { PodSpec, PodTemplateSpec } from '../types.ts';
import { jsonDifference } from '../go/json.ts';

const diffFormatterFor = (release: Release): typeof goDifference => (release.has('printsValuesAsJson') ? jsonDifference : goDifference);

/** In Kubernetes' internal type, hostNetwork and the other namespace settings are part of the security context. */
function internalSpec(spec: PodSpec): object {
  const { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers, securityContext, ...rest } = spec;
  return { ...rest, securityContext: { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers, ...securityContext } };
}

export function podSpecDifference(before: PodSpec, now: PodSpec, release: Release): string {
  return diffFormatterFor(release)('PodSpec', internalSpec(before), internalSpec(now));
}

/** Formats a pod template as an error's invalid value. */
export function goPodTemplate(template: PodTemplateSpec): GoValue {
  return goSyntax('PodTemplateSpec', { ...template, ...(template.spec && { spec: internalSpec(template.spec) }) });
}

export function claimSpecDifference(before: object, now: object, release: Release): string {
  return diffFormatterFor(release)('PersistentVolumeClaimSpec', before, now);
}
