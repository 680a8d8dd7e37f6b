import { describe } from 'vitest';
import { check } from './check-lines.ts';

describe('awk', () => {
  check([
    ['prints fields', "printf 'a b c\\nd e f\\n' | awk '{print $1, $3}'", 'a c\nd f\n'],
    ['leaves the header out with NR', "printf 'h\\nx 1\\ny 2\\n' | awk 'NR>1 {s += $2} END {print s, NR}'", '3 3\n'],
    ['splits at -F', "echo a:b:c | awk -F: '{print $2; print NF}'", 'b\n3\n'],
    ['matches records and fields', "printf 'web 3\\ndb 1\\n' | awk '/^w/ && $2 > 2 {print $1\"!\"}'", 'web!\n'],
    ['takes variables from outside', "echo 5 | awk -v n=3 '{print $1 * n, $1 - n, $1 % n, n ^ 2}'", '15 2 2 9\n'],
    ['counts in arrays', "printf 'a\\nb\\na\\n' | awk '{n[$1]++} END {for (k in n) print k, n[k]}' | sort", 'a 2\nb 1\n'],
    ['formats', `awk 'BEGIN {printf "%-5s|%5.2f|%03d|%x\\n", "ab", 3.14159, 7, 255}'`, 'ab   | 3.14|007|ff\n'],
    [
      'substitutes and measures',
      `echo hello | awk '{gsub(/l/, "[&]"); print; print length($0), toupper(substr($0, 1, 2)), index($0, "o")}'`,
      'he[l][l]o\n9 HE 9\n',
    ],
    [
      'splits into arrays',
      `awk 'BEGIN {n = split("a,b,c", parts, ","); print n, parts[3]; delete parts[1]; print (1 in parts), (2 in parts)}'`,
      '3 c\n0 1\n',
    ],
    [
      'loops and breaks',
      `awk 'BEGIN {for (i = 0; i < 9; i++) {if (i == 2) continue; if (i > 4) break; printf "%d ", i}; while (i-- > 3) ; do i++; while (i < 10); print i}'`,
      '0 1 3 4 10\n',
    ],
    ['calls functions of the program', `awk 'function f(n) { return n < 2 ? 1 : n * f(n - 1) } BEGIN {print f(5)}'`, '120\n'],
    ['prints ranges', "seq 5 | awk '/2/,/4/'", '2\n3\n4\n'],
    ['compares numbers of the input as numbers', "printf '10\\n9\\n' | awk '$1 > 9.5'", '10\n'],
    ['rebuilds the record', 'echo a b c | awk \'BEGIN {OFS="-"} {$2 = "x"; print; print NF}\'', 'a-x-c\n3\n'],
    ['writes to files', `awk 'BEGIN {print "x" > "out"; print "y" > "out"}'; cat out`, 'x\ny\n'],
    ['ends with the exit code', "awk 'BEGIN {exit 3}'", '', 3],
    ['tells a syntax error', "awk '{print'", '', 2, 'awk: line 2: missing } near end of file\n'],
  ]);
});
