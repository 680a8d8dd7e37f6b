import { expect, test } from 'vitest';
import { containerFacts } from '../../../../../../src/ui/features/inspect/dashboard/container-facts.ts';

test('settings have their field names, and a variable from a Secret shows only its source', () => {
  const facts = containerFacts({
    name: 'web',
    command: ['sleep', '5'],
    args: ['-v', '2'],
    ports: [{ containerPort: 80 }, { containerPort: 53, protocol: 'UDP' }],
    resources: { requests: { cpu: '1', memory: '1Gi' }, limits: { cpu: '2' } },
    env: [
      { name: 'MODE', value: 'test' },
      { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'login', key: 'token' } } },
    ],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  });
  expect(Object.fromEntries(facts.filter(([, value]) => value))).toEqual({
    command: 'sleep 5',
    args: '-v 2',
    limits: 'cpu 2',
    ports: '80/TCP, 53/UDP',
    requests: 'cpu 1, memory 1Gi',
    env: 'MODE=test; TOKEN ← secretKeyRef (name login, key token)',
    volumeMounts: '/data ← data',
  });
});
