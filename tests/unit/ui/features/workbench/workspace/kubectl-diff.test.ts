import { expect, it } from 'vitest';
import { parseDiff } from '../../../../../../src/ui/features/workbench/workspace/kubectl-diff.ts';

it('names the objects of a diff, and leaves out the generation', () => {
  const part = (name: string, hunks: string): string => `diff -u -N /tmp/LIVE-1/${name} /tmp/MERGED-2/${name}\n--- a\n+++ b\n${hunks}`;
  const output =
    part(
      'networking.k8s.io.v1.Ingress.shop.a.b',
      '@@ -1 +1 @@\n-a\n+b\n@@ -5 +5 @@\n-  generation: 1\n+  generation: 2\n@@ -9 +9 @@\n-c\n',
    ) + part('v1.Namespace..shop', '@@ -0,0 +1 @@\n+a\n');
  expect(parseDiff(output)).toEqual([
    { title: 'Ingress shop/a.b', isNew: false, lines: ['-a', '+b', ' …', '-c'] },
    { title: 'Namespace shop', isNew: true, lines: ['+a'] },
  ]);
});
