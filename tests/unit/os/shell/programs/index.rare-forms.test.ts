// @covers src/os/shell/bc
import { describe } from 'vitest';
import { check } from './check-lines.ts';

describe('rare forms', () => {
  check([
    ['sed warns about --posix', 'echo a | sed --posix s/a/b/', 'b\n', 0, 'sed: warning: the lab ignores the option --posix\n'],
    ['grep finds no line after a final NUL', "printf 'a\\0' | grep -cv a", '0\n', 1],
    ['date reads a zone with an offset and a comment', "date -d 'Tue Jan 02 2024 03:04:05 GMT+0100 (CET)' +%s", '1704161045\n'],
    ['date reads Sept', "date -d 'Sept 2 2024' +%F", '2024-09-02\n'],
    ['find lists eleven columns', "find /tmp -prune -ls | awk '{print $11}'", '/tmp\n'],
  ]);
});
