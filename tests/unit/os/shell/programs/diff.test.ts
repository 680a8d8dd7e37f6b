import { describe } from 'vitest';
import { check } from './check-lines.ts';

describe('diff', () => {
  check([
    ['says nothing of equal files', 'echo a > x; echo a > y; diff x y', ''],
    ['prints changes', "printf 'a\\nb\\nc\\n' > x; printf 'a\\nB\\nc\\nd\\n' > y; diff x y", '2c2\n< b\n---\n> B\n3a4\n> d\n', 1],
    [
      'prints the unified form with labels',
      "seq 9 > x; seq 9 | sed 's/5/five/' > y; diff -u --label old --label new x y",
      '--- old\n+++ new\n@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+five\n 6\n 7\n 8\n',
      1,
    ],
    [
      'cuts far changes into hunks',
      "seq 20 > x; seq 20 | sed '1d;20d' > y; diff -U0 --label a --label b x y",
      '--- a\n+++ b\n@@ -1 +0,0 @@\n-1\n@@ -20 +18,0 @@\n-20\n',
      1,
    ],
    [
      'compares directories',
      'mkdir p q; echo 1 > p/f; echo 2 > q/f; echo 3 > q/g; diff -q p q',
      'Files p/f and q/f differ\nOnly in q: g\n',
      1,
    ],
    ['has trouble with what is not there', 'echo a > x; diff x nope', '', 2, 'diff: nope: No such file or directory\n'],
  ]);
});
