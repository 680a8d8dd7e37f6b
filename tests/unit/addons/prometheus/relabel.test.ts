import { expect, it } from 'vitest';
import { readRelabel } from '../../../../src/addons/prometheus/relabel.ts';
import { readSections } from '../../../../src/addons/prometheus/section.ts';

const labels = { meta_app: 'Web', port: '80', target_port: '80' };

it.each([
  ['action: labelmap, regex: meta_(.+)', { ...labels, app: 'Web' }],
  ['action: labelkeep, regex: port', { port: '80' }],
  ['action: labeldrop, regex: .*port', { meta_app: 'Web' }],
  ['action: lowercase, source_labels: [meta_app], target_label: app', { ...labels, app: 'web' }],
  ['action: keepequal, source_labels: [port], target_label: target_port', labels],
  ['action: keepequal, source_labels: [port], target_label: meta_app', undefined],
  ['action: dropequal, source_labels: [port], target_label: target_port', undefined],
  ['action: dropequal, source_labels: [port], target_label: meta_app', labels],
])('relabels with %s', (step, expected) => {
  const relabel = readSections(`steps: [{${step}}]`, new Set(), (job) => readRelabel(job, 'steps'));
  expect(relabel(labels)).toEqual(expected);
});
