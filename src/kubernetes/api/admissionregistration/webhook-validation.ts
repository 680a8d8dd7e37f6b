// Validates both kinds of webhook configuration.
import { duplicate, invalid, isDns1123Subdomain, path, required, type FieldError, type FieldPath, type KubeObject } from '#apimachinery';
import type { ValidationContext, Validation } from '../kind.ts';
import type { MutatingWebhook } from '../types.ts';
import { validateClientConfig, validateReviewVersions } from './client-config.ts';
import { validateMatchConditions, validateOneOf, validateRule, validateSelectors, type CelScope } from './matching.ts';

export type Configuration = KubeObject & { webhooks?: MutatingWebhook[] };

function validateName(name: string | undefined, at: FieldPath): FieldError[] {
  if (!name) return [required(at)];
  const messages = isDns1123Subdomain(name);
  if (messages.length > 0) return [invalid(at, name, messages.join(','))];
  return name.split('.').length < 3 ? [invalid(at, name, 'should be a domain with at least three segments separated by dots')] : [];
}

function validateWebhook(webhook: MutatingWebhook, at: FieldPath, scope: CelScope): FieldError[] {
  const { sideEffects, timeoutSeconds = 10 } = webhook;
  const errors = [
    ...validateName(webhook.name, at.child('name')),
    ...(webhook.rules ?? []).flatMap((rule, index) => validateRule(rule, at.child('rules').index(index))),
    ...validateOneOf(at.child('failurePolicy'), webhook.failurePolicy, ['Fail', 'Ignore']),
    ...validateOneOf(at.child('matchPolicy'), webhook.matchPolicy, ['Equivalent', 'Exact']),
    ...validateOneOf(at.child('sideEffects'), sideEffects, ['None', 'NoneOnDryRun']),
  ];
  if (typeof sideEffects !== 'string') errors.push(required(at.child('sideEffects'), 'must specify one of None, NoneOnDryRun'));
  if (timeoutSeconds < 1 || timeoutSeconds > 30)
    errors.push(invalid(at.child('timeoutSeconds'), timeoutSeconds, 'the timeout value must be between 1 and 30 seconds'));
  return [
    ...errors,
    ...validateSelectors(webhook, at),
    ...validateOneOf(at.child('reinvocationPolicy'), webhook.reinvocationPolicy, ['IfNeeded', 'Never']),
    ...validateClientConfig(webhook.clientConfig, at.child('clientConfig')),
    ...validateMatchConditions(webhook.matchConditions, at.child('matchConditions'), scope),
    ...validateReviewVersions(webhook.admissionReviewVersions ?? [], at.child('admissionReviewVersions')),
  ];
}

function validate({ webhooks }: Configuration, { regexps }: ValidationContext): FieldError[] {
  const scope = { names: ['object', 'oldObject', 'request', 'namespaceObject', 'authorizer'], regexps: regexps! };
  const seen = new Set<string>();
  return (webhooks ?? []).flatMap((webhook, index) => {
    const at = path('webhooks').index(index);
    const errors = validateWebhook(webhook, at, scope);
    if (webhook.name && seen.has(webhook.name)) errors.push(duplicate(at.child('name'), webhook.name));
    seen.add(webhook.name);
    return errors;
  });
}

export const webhookValidation: Validation<Configuration> = {
  validate,
  validateUpdate: (object, _old, context) => validate(object, context),
};
