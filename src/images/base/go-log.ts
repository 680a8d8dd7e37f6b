/** The lines that Go's log package and klog write. */
import type { Process } from '#host';
import { goLogTime } from '#stdlib';

/** A line of Go's log package, on standard error. */
export const goLog = ({ clock, stderr }: Process, text: string): Promise<void> => stderr.write(`${goLogTime(clock.wallMs())} ${text}\n`);

/** The prefix of a klog line, up to the source file name. */
export function klogHead({ clock, pid }: Process, severity: 'I' | 'E' | 'F' = 'I'): string {
  const iso = new Date(clock.wallMs()).toISOString();
  return `${severity}${iso.slice(5, 7)}${iso.slice(8, 10)} ${iso.slice(11, 23)}000 ${String(pid).padStart(7)}`;
}
