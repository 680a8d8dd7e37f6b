/** Ages as kubectl and kubeadm print them, such as `3d4h`. */

const UNIT_MS = { y: 365 * 86_400_000, d: 86_400_000, h: 3_600_000, m: 60_000, s: 1_000 };
type Unit = keyof typeof UNIT_MS;

/**
 * One row of an age format table. It applies to ages of at least `count` units, and shows the remainder in the `detail` unit, if there is
 * one.
 */
type Format = readonly [count: number, unit: Unit, detail?: Unit];

const DETAILED: readonly Format[] = [
  [8, 'y'],
  [2, 'y', 'd'],
  [8, 'd'],
  [2, 'd', 'h'],
  [8, 'h'],
  [3, 'h', 'm'],
  [10, 'm'],
  [2, 'm', 's'],
];
const SHORT: readonly Format[] = [
  [1, 'y'],
  [1, 'd'],
  [1, 'h'],
  [1, 'm'],
];

function formatAge(ms: number, formats: readonly Format[]): string {
  if (ms <= -2_000) return '<invalid>';
  const [, unit = 's', detail] = formats.find(([count, unit]) => ms >= count * UNIT_MS[unit]) ?? [];
  const whole = Math.max(0, Math.floor(ms / UNIT_MS[unit]));
  const rest = detail && Math.floor((ms % UNIT_MS[unit]) / UNIT_MS[detail]);
  return rest ? `${whole}${unit}${rest}${detail}` : `${whole}${unit}`;
}

/** Formats an age with up to two units, such as `90s` or `3d4h`. */
export const humanDuration = (ms: number): string => formatAge(ms, DETAILED);

/** Formats an age in the largest unit that fits, such as `1m` or `3d`. */
export const shortHumanDuration = (ms: number): string => formatAge(ms, SHORT);
