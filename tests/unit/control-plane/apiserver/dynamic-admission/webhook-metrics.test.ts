import { expect, it } from 'vitest';
import { createMetrics } from '#host';
import { countWebhookCall } from '../../../../../src/control-plane/apiserver/dynamic-admission/webhook-metrics.ts';

it.each([
  ['allowed', 200, 200, false, []],
  ['ignored', 400, 400, false, ['fail_open_count{name="a",type="admit"} 1']],
  [
    'failed',
    400,
    400,
    true,
    ['rejection_count{error_type="calling_webhook_error",name="a",operation="CREATE",rejection_code="400",type="admit"} 1'],
  ],
  ['denied', 999, 600, true, ['rejection_count{error_type="no_error",name="a",operation="CREATE",rejection_code="600",type="admit"} 1']],
] as const)('counts a call that was %s with the code %d', (outcome, code, shownCode, isRejected, others) => {
  const metrics = createMetrics();
  countWebhookCall(metrics, { name: 'a', operation: 'CREATE', isMutating: true, outcome, code, ms: 250 });
  const labels = `name="a",operation="CREATE",rejected="${isRejected}",type="admit"`;
  const samples = metrics.text().match(/(?<=^apiserver_admission_webhook_)(?!admission_duration_seconds_(bucket|count)).*/gm);
  expect(samples?.sort()).toEqual(
    [`admission_duration_seconds_sum{${labels}} 0.25`, `request_total{code="${shownCode}",${labels}} 1`, ...others].sort(),
  );
});
