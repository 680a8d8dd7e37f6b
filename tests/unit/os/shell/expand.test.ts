import { check } from './programs/check-lines.ts';

check([
  [
    'refuses >(…) instead of creating a file with that name',
    'echo a > >(cat)\nls',
    '',
    0,
    "bash: >(cat): the lab doesn't support >(...); use a pipe or a file\n",
  ],
  [
    'refuses >(…) as the value of an option',
    'echo --log=>(cat)',
    '',
    1,
    "bash: >(cat): the lab doesn't support >(...); use a pipe or a file\n",
  ],
  ['keeps >(…) in quotes', 'echo ">(a)" "${x:->(b)}"; cat <<E\n>(c)\nE', '>(a) >(b)\n>(c)\n'],
  [
    'reads >( as a comparison in arithmetic',
    'a=(x y) s=abc; ((2>(1))) && echo $((2>(1))) ${a[2>(1)]} ${s:2>(1)}; a[2>(1)]=z; echo ${a[1]}',
    '1 y bc\nz\n',
  ],
]);
