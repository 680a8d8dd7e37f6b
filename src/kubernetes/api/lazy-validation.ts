// A cluster boots and runs Deployments without writing any of these kinds, so the API server loads their validation on first use.
// A kind's own file must not import from the files that are listed here, or they would load at boot again.
import type { KubeObject } from '#apimachinery';
import type { Kind, Validation } from './kind.ts';
import { customResourceValidation } from './apiextensions/resource-validation.ts';
import { jobValidation } from './batch/job-validation.ts';
import { cronJobValidation } from './batch/cronjob-validation.ts';
import { autoscalerValidation, autoscalerV1Validation } from './autoscaling/validation.ts';
import { persistentVolumeValidation } from './core/persistentvolume-validation.ts';
import { limitRangeValidation } from './core/limitrange-validation.ts';
import { resourceQuotaValidation } from './core/resourcequota-validation.ts';
import { ingressValidation } from './networking/ingress-validation.ts';
import { networkPolicyValidation } from './networking/networkpolicy-validation.ts';
import { deviceClassValidation } from './resource/deviceclass-validation.ts';
import { claimValidation, claimTemplateValidation } from './resource/resourceclaim-validation.ts';
import { resourceSliceValidation } from './resource/resourceslice-validation.ts';
import { webhookValidation } from './admissionregistration/webhook-validation.ts';
import { policyValidation, policyBindingValidation } from './admissionregistration/policy-validation.ts';
import { definitionValidation } from './apiextensions/definition-validation.ts';
import { attachmentValidation } from './storage/volumeattachment-validation.ts';

const validations: Readonly<Record<string, Validation>> = {
  'v1.Job': jobValidation,
  'v1.CronJob': cronJobValidation,
  'v2.HorizontalPodAutoscaler': autoscalerValidation,
  'v1.HorizontalPodAutoscaler': autoscalerV1Validation,
  'v1.PersistentVolume': persistentVolumeValidation,
  'v1.VolumeAttachment': attachmentValidation,
  'v1.LimitRange': limitRangeValidation,
  'v1.ResourceQuota': resourceQuotaValidation,
  'v1.Ingress': ingressValidation,
  'v1.NetworkPolicy': networkPolicyValidation,
  'v1.DeviceClass': deviceClassValidation,
  'v1.ResourceClaim': claimValidation,
  'v1.ResourceClaimTemplate': claimTemplateValidation,
  'v1.ResourceSlice': resourceSliceValidation,
  'v1.MutatingWebhookConfiguration': webhookValidation,
  'v1.ValidatingWebhookConfiguration': webhookValidation,
  'v1.ValidatingAdmissionPolicy': policyValidation,
  'v1.ValidatingAdmissionPolicyBinding': policyBindingValidation,
  'v1.CustomResourceDefinition': definitionValidation,
};

/** Returns the validation of a kind whose strategy has `hasLazyValidation`. */
export const lazyValidation = <T extends KubeObject>({ ownSchema, version, kind }: Kind<T>): Validation<T> =>
  ownSchema ? customResourceValidation(ownSchema) : validations[`${version}.${kind}`]!;
