/** Calls the admission webhooks that match a write, and applies their patches and denials. */
import { applyDefaults, decodeObject, type MutatingWebhook } from '#api';
import {
  applyJsonPatch,
  CelError,
  compileCel,
  deepEqual,
  deepCopy,
  failure,
  fieldsOf,
  internalError,
  StatusError,
  type JsonObject,
  type StatusReason,
} from '#apimachinery';
import { errorMessage, type Regexps, loadRegexps } from '#stdlib';
import type { Release } from '#releases';
import type { Core } from '../core.ts';
import { isExempt, isReview, matchesResourceRule, isSelected, requestOf, type ResourceRule, type Selectors } from './matching.ts';
import { callWebhook, type WebhookAnswer } from './webhook-call.ts';
import { countWebhookCall, type WebhookOutcome } from './webhook-metrics.ts';
import { selectsStandIn } from '../proxy/service-resolver.ts';
import { refuse, type AdmissionAttributes } from '../admission/plugin.ts';

const STAND_IN_NOTE = " (the lab only simulates this webhook's image, so it can't respond; delete its webhook configuration to continue)";

/**
 * Evaluates matchConditions. A false condition skips the webhook even if others fail to evaluate. Otherwise, an evaluation error rejects
 * the request unless failurePolicy is Ignore.
 */
function meetsConditions({ matchConditions, failurePolicy }: MutatingWebhook, attributes: AdmissionAttributes, regexps: Regexps): boolean {
  const values: Readonly<Record<string, unknown>> = {
    object: attributes.object,
    oldObject: attributes.old,
    request: requestOf(attributes),
  };
  const failures: string[] = [];
  for (const { expression } of matchConditions ?? []) {
    try {
      const holds = compileCel(expression, [...Object.keys(values), 'authorizer'], regexps).evaluate((name) => values[name] ?? null);
      if (holds === false) return false;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      failures.push(`expression '${expression}' resulted in error: ${error.message}`);
    }
  }
  if (failures.length > 0 && failurePolicy !== 'Ignore')
    throw refuse(attributes, failures.length > 1 ? `[${failures.join(', ')}]` : failures[0]!);
  return failures.length === 0;
}

async function shouldCall(core: Core, webhook: MutatingWebhook, attributes: AdmissionAttributes): Promise<boolean> {
  if (isExempt(attributes) || (isReview(attributes) && core.config.release.has('ExcludeAdmissionWebhookVirtualResources'))) return false;
  const rules = webhook.rules as ResourceRule[] | null | undefined;
  if (!rules?.some((rule) => matchesResourceRule(core, attributes, rule)) || !isSelected(core, attributes, webhook as Selectors))
    return false;
  return !webhook.matchConditions?.length || meetsConditions(webhook, attributes, await core.load(loadRegexps));
}

/** Builds the error for a denial. It names the webhook, and its code is at least 400. */
function denial(name: string, { status }: WebhookAnswer): StatusError {
  const { message, reason = '', code = 0, details } = status ?? {};
  const denied = `admission webhook "${name}" denied the request`;
  const why = message || reason;
  return failure(
    Math.max(code, 400),
    reason as StatusReason,
    why ? `${denied}: ${why}` : `${denied} without explanation`,
    details ?? undefined,
  );
}

/** Throws if the webhook denies the request. Returns undefined if the call failed and failurePolicy is Ignore. */
async function invokeWebhook(
  core: Core,
  webhook: MutatingWebhook,
  attributes: AdmissionAttributes,
  isMutating: boolean,
): Promise<WebhookAnswer | undefined> {
  const { name, failurePolicy } = webhook;
  const { operation } = attributes;
  const startedMs = core.clock.monotonicMs();
  const count = (outcome: WebhookOutcome, code: number): void =>
    countWebhookCall(core.metrics, { name, operation, isMutating, outcome, code, ms: core.clock.monotonicMs() - startedMs });
  let answer: WebhookAnswer;
  try {
    answer = await callWebhook(core, webhook, attributes, isMutating);
  } catch (error) {
    const { service } = webhook.clientConfig;
    const note = service && (await selectsStandIn(core, service)) ? STAND_IN_NOTE : '';
    const text = `failed calling webhook "${name}": ${errorMessage(error)}${note}`;
    const isIgnored = failurePolicy === 'Ignore';
    count(isIgnored ? 'ignored' : 'failed', 400);
    core.log('warning', `Failed calling webhook, failing ${isIgnored ? 'open' : 'closed'} ${name}: ${text}`);
    if (!isIgnored) throw internalError(text);
    return undefined;
  }
  for (const warning of answer.warnings) attributes.warnings.add(warning);
  const refusal = answer.isAllowed ? undefined : denial(name, answer);
  count(refusal ? 'denied' : 'allowed', refusal?.status.code ?? 200);
  if (refusal) throw refusal;
  return answer;
}

/** Applies a webhook's patch in place, and returns whether the object changed. */
function applyWebhookPatch(
  { kind, objectKind = kind, object, operation: requested }: AdmissionAttributes,
  { name }: MutatingWebhook,
  { patch }: WebhookAnswer,
  release: Release,
): boolean {
  if (patch.length === 0) return false;
  if (!object) throw internalError(`admission webhook "${name}" attempted to modify the object, which is not supported for this operation`);
  let patched = deepCopy(fieldsOf(object)) as JsonObject;
  for (const operation of patch) {
    try {
      patched = applyJsonPatch(patched, [operation]) as JsonObject;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      const { op, path } = operation;
      throw internalError(
        op === 'test'
          ? `testing value ${path} failed: test failed`
          : `${op} operation does not apply: doc is missing path: "${path}": missing value`,
      );
    }
  }
  // The options of a connection have neither a schema nor defaults. Their handler checks them.
  const made = requested === 'CONNECT' ? patched : applyDefaults(objectKind, decodeObject(objectKind, patched, release).object, release);
  if (deepEqual(made, object)) return false;
  const target = object as unknown as Record<string, unknown>;
  for (const key of Object.keys(target)) delete target[key];
  Object.assign(target, made);
  return true;
}

export async function runMutatingWebhooks(
  core: Core,
  webhooks: readonly MutatingWebhook[],
  attributes: AdmissionAttributes,
): Promise<void> {
  const invoked: MutatingWebhook[] = [];
  let lastChange = -1;
  // The calls are sequential, so each webhook sees the earlier patches.
  for (const webhook of webhooks) {
    if (!(await shouldCall(core, webhook, attributes))) continue;
    const answer = await invokeWebhook(core, webhook, attributes, true);
    if (answer && applyWebhookPatch(attributes, webhook, answer, core.config.release)) lastChange = invoked.length;
    invoked.push(webhook);
  }
  if (lastChange < 0 && !attributes.policyRun?.needsReinvocation) return;
  // The built-in plugins run again, so that an injected sidecar gets its token and default limits.
  const before = deepCopy(attributes.object);
  await core.admission.admit({ ...attributes, isReinvocation: true }, core);
  if (!deepEqual(before, attributes.object)) lastChange = invoked.length;
  // A webhook with reinvocationPolicy IfNeeded runs once more if the object changed after its call.
  for (const [at, webhook] of invoked.entries()) {
    if (at >= lastChange || webhook.reinvocationPolicy !== 'IfNeeded' || !(await shouldCall(core, webhook, attributes))) continue;
    const answer = await invokeWebhook(core, webhook, attributes, true);
    if (answer && applyWebhookPatch(attributes, webhook, answer, core.config.release)) lastChange = invoked.length;
  }
}

export async function runValidatingWebhooks(
  core: Core,
  webhooks: readonly MutatingWebhook[],
  attributes: AdmissionAttributes,
): Promise<void> {
  const called: MutatingWebhook[] = [];
  for (const webhook of webhooks) if (await shouldCall(core, webhook, attributes)) called.push(webhook);
  await Promise.all(called.map((webhook) => invokeWebhook(core, webhook, attributes, false)));
}
