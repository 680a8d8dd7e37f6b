/** A client of autoscaling/v1 sees what its version lacks as annotations, and loses none of it. */
import { beforeUpdate, kindOf, type StrategyContext } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { expect, it } from 'vitest';
import { defaulted } from '../errors-of.ts';

const kind = kindOf('autoscaling/v1', 'HorizontalPodAutoscaler')!;
const form = kind.storedForm!;
const spec = {
  scaleTargetRef: { kind: 'Deployment', name: 'web' },
  maxReplicas: 5,
  metrics: [{ type: 'Pods', pods: { metric: { name: 'packets' }, target: { type: 'AverageValue', averageValue: '1k' } } }],
  behavior: { scaleDown: { stabilizationWindowSeconds: 120 } },
};
const stored = defaulted('autoscaling/v2', 'HorizontalPodAutoscaler', { spec });

it('keeps metrics and behavior through an update of version 1', () => {
  const [object, old] = [form.fromStored(stored), form.fromStored(stored)];
  expect(object.metadata.annotations?.['autoscaling.alpha.kubernetes.io/metrics']).toBe(
    '[{"type":"Pods","pods":{"metricName":"packets","targetAverageValue":"1k"}}]',
  );
  expect(beforeUpdate(kind, object, old, { release: releaseNamed(CURRENT), nowMs: 0 } as StrategyContext)).toEqual([]);
  expect(form.toStored(object)).toHaveProperty('spec', (stored as { spec?: object }).spec);
  expect(form.toStored(object).metadata.annotations).toBeUndefined();
});

it.each(['{', 'null', '[null]', '[{"pods":5}]', '"text"'])('survives the annotation %s', (text) => {
  const annotations = { 'autoscaling.alpha.kubernetes.io/metrics': text, 'autoscaling.alpha.kubernetes.io/behavior': text };
  const object = defaulted('autoscaling/v1', 'HorizontalPodAutoscaler', { metadata: { name: 'x', annotations }, spec: { maxReplicas: 5 } });
  expect(form.toStored(object)).toHaveProperty('spec.maxReplicas', 5);
});
