import { check } from '../check-lines.ts';

check([
  ['sends its input to a listener', 'nc -l -p 80 > got & sleep 1; echo hello | nc -N 127.0.0.1 80; wait; cat got', 'hello\n'],
  [
    'tells an open port from a closed one with -z',
    'nc -l -p 80 & sleep 1; for port in 81 80; do nc -z 127.0.0.1 $port; echo $?; done',
    '1\n0\n',
  ],
  ['refuses -e without -l', 'nc 127.0.0.1 80 -e echo hello', '', 1, 'nc: the lab supports the option -e only with -l\n'],
  ['warns that it ignores a source port', 'nc -z -p 5000 127.0.0.1 80', '', 1, 'nc: warning: the lab ignores the option -p without -l\n'],
]);
