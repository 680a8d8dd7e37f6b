import { check } from '../check-lines.ts';

check([
  ['refuses -e without -l', 'nc 127.0.0.1 80 -e echo hello', '', 1, 'nc: the lab supports the option -e only with -l\n'],
  ['warns that it ignores a source port', 'nc -z -p 5000 127.0.0.1 80', '', 1, 'nc: warning: the lab ignores the option -p without -l\n'],
]);
