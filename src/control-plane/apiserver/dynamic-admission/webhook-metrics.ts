/** Counts the calls of admission webhooks. As on a real server, a metric appears with its first sample. */
import type { Metrics } from '#host';

const BUCKETS: readonly number[] = [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25];
const PREFIX = 'apiserver_admission_webhook_';
/** The highest status code in a metric label. Higher codes are reported as this one. */
const CODE_MAX = 600;

/** The result of a webhook call. `ignored` is a failed call of a webhook with `failurePolicy: Ignore`. */
export type WebhookOutcome = 'allowed' | 'denied' | 'failed' | 'ignored';

interface WebhookCall {
  readonly name: string;
  readonly operation: string;
  readonly isMutating: boolean;
  readonly outcome: WebhookOutcome;
  readonly code: number;
  readonly ms: number;
}

export function countWebhookCall(metrics: Metrics, call: WebhookCall): void {
  const { name, operation, outcome } = call;
  const count = (suffix: string, help: string, labels: Record<string, string>): void =>
    metrics.counter(PREFIX + suffix, help, Object.keys(labels)).add(1, ...Object.values(labels));
  const type = call.isMutating ? 'admit' : 'validating';
  const code = String(Math.min(call.code, CODE_MAX));
  const isRejected = outcome === 'denied' || outcome === 'failed';
  const labels = { name, operation, rejected: String(isRejected), type };
  metrics
    .histogram(`${PREFIX}admission_duration_seconds`, 'Seconds that requests waited for a webhook.', BUCKETS, Object.keys(labels))
    .observe(call.ms / 1000, ...Object.values(labels));
  count('request_total', 'Calls to a webhook.', { code, ...labels });
  if (outcome === 'ignored') count('fail_open_count', 'Failed calls to a webhook that were ignored.', { name, type });
  if (!isRejected) return;
  const rejection = {
    error_type: outcome === 'failed' ? 'calling_webhook_error' : 'no_error',
    name,
    operation,
    rejection_code: code,
    type,
  };
  count('rejection_count', 'Requests that were rejected because of a webhook.', rejection);
}
