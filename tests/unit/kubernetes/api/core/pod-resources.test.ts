import { expect, it } from 'vitest';
import { formatQuantity } from '#apimachinery';
import { containerTotals } from '../../../../../src/kubernetes/api/core/pod-resources.ts';

it('formats a total like the request of the app container rather than the sidecar', () => {
  const containers = [{ name: 'app', resources: { requests: { memory: '64Mi' } } }];
  const initContainers = [{ name: 'sidecar', restartPolicy: 'Always' as const, resources: { requests: { memory: '128M' } } }];
  expect(formatQuantity(containerTotals({ containers, initContainers }, 'requests')['memory']!)).toBe('190536Ki');
});
