/** The fault that corrupts the end of each log file on a disk, as a torn write would. */
import { diskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const damagedDisk: Fault = diskFault('corrupt-tail', {
  name: 'damaged-disk',
  describe: { en: 'log files corrupted', de: 'Logdateien beschädigt' },
  texts: {
    en: { title: 'Corrupt log files', does: 'Makes the end of each log file unreadable. etcd detects this when it restarts.' },
    de: { title: 'Logdateien beschädigen', does: 'Macht das Ende jeder Logdatei unlesbar. etcd bemerkt das beim nächsten Start.' },
  },
});
