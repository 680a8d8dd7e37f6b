import { expect, it } from 'vitest';
import { pollEncryption } from '../../../../../src/control-plane/apiserver/encryption/reload.ts';
import { labWithObjects } from '../lab/objects.ts';

function fail(): never {
  throw new Error('invalid');
}

it.each([
  ['unchanged', () => false, undefined, []],
  ['changed', () => true, 'success', []],
  ['invalid', fail, 'failure', ['error error processing encryption config file /keys.yaml: invalid']],
])('polls after a minute, and records a file that is %s', async (_, reload, status, logs) => {
  const lab = await labWithObjects();
  pollEncryption(lab.core, { path: '/keys.yaml', text: '', value: undefined, reload });
  await lab.clock.advance(60_000);
  const samples = [
    ...lab.core.metrics.text().matchAll(/^apiserver_encryption_config_controller_automatic_(\w+)\{.*status="(\w+)"\} (.*)/gm),
  ];
  expect(Object.fromEntries(samples.map(([, name, label, value]) => [name, [label, Number(value)]]))).toEqual(
    status ? { reloads_total: [status, 1], reload_last_timestamp_seconds: [status, lab.clock.wallMs() / 1000] } : {},
  );
  expect(lab.logs).toEqual(logs);
});
