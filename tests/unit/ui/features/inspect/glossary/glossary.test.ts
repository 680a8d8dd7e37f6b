import { expect, test } from 'vitest';
import { activeGlossary, headingOf } from '../../../../../../src/ui/features/inspect/glossary/glossary.ts';

test('a heading starts with a capital, unless it’s a program’s name', () => {
  const { taint, kubelet, etcd } = activeGlossary();
  expect([taint, kubelet, etcd].map(headingOf)).toEqual(['Taint', 'kubelet', 'etcd']);
});
