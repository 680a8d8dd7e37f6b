/** The timestamp formats that several programs print. Each takes epoch milliseconds and returns UTC. */

const iso = (ms: number): string => new Date(ms).toISOString();

/** `2006-01-02T15:04:05Z` */
export const isoSeconds = (ms: number): string => `${iso(ms).slice(0, 19)}Z`;

/** `2006-01-02T15:04:05.123000000Z` */
export const isoNanoseconds = (ms: number): string => iso(ms).replace('Z', '000000Z');

/** `2006-01-02 15:04:05` */
export const dateAndTime = (ms: number): string => iso(ms).slice(0, 19).replace('T', ' ');

/** `15:04:05` */
export const timeOfDay = (ms: number): string => iso(ms).slice(11, 19);

/** `2006/01/02 15:04:05`, as in Go's log package and nginx's error log. */
export const goLogTime = (ms: number): string => dateAndTime(ms).replaceAll('-', '/');

/** `2006-01-02-15-04-05`, as in the names of the kubelet's certificates and kubeadm's backups. */
export const fileNameTime = (ms: number): string => dateAndTime(ms).replace(/[ :]/g, '-');

/** `2006-01-02 15:04:05.123000000 +0000`, as in `ls --full-time`, `stat` and `diff -u`. */
export const gnuFullTime = (ms: number): string => iso(ms).replace('T', ' ').replace('Z', '000000 +0000');
