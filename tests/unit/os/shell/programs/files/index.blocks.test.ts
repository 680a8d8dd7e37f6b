import { check } from '../check-lines.ts';

check([
  [
    'conv=sync pads the last block',
    'printf abcde | dd bs=4 conv=sync status=noxfer',
    'abcde\0\0\0',
    0,
    '1+1 records in\n2+0 records out\n',
  ],
  [
    'counts the output in its own block size',
    'printf abc | dd ibs=2 conv=sync status=noxfer',
    'abc\0',
    0,
    '1+1 records in\n0+1 records out\n',
  ],
  ['keeps a short block by default', 'printf abcde | dd bs=4 status=noxfer', 'abcde', 0, '1+1 records in\n1+1 records out\n'],
]);
