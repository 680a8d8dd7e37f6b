/**
 * Divides the server's seats (units of request concurrency) among its priority levels: by their shares at first, and then by their demand
 * (KEP-1040).
 */

/** The fraction of past demand that remains after one period, for a half-life of five minutes. */
const DEMAND_DECAY = 0.977;
const BISECTIONS = 40;

export interface Shares {
  readonly nominalConcurrencyShares?: number;
  readonly lendablePercent?: number;
  readonly borrowingLimitPercent?: number;
}

/** A priority level's seat counts: its own share (`nominal`), after maximum lending (`lower`), and after maximum borrowing (`upper`). */
export interface SeatBounds {
  readonly nominal: number;
  readonly lower: number;
  readonly upper: number;
}

/** How many seats a priority level's executing and queued requests needed since the limits were last calculated. */
export interface Demand {
  readonly peak: number;
  readonly average: number;
  readonly deviation: number;
  /** The demand smoothed over past periods. It rises at once and falls slowly. */
  readonly smoothed: number;
}

interface Claim {
  readonly isExempt: boolean;
  readonly bounds: SeatBounds;
  readonly demand: Demand;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export function seatBounds(serverSeats: number, levels: readonly Shares[]): SeatBounds[] {
  const allShares = sum(levels.map((level) => level.nominalConcurrencyShares ?? 0)) || 1;
  return levels.map(({ nominalConcurrencyShares = 0, lendablePercent = 0, borrowingLimitPercent }) => {
    const nominal = Math.ceil((serverSeats * nominalConcurrencyShares) / allShares);
    const part = (percent: number): number => Math.round((nominal * percent) / 100);
    const borrowable = borrowingLimitPercent === undefined ? serverSeats : part(borrowingLimitPercent);
    return { nominal, lower: nominal - part(lendablePercent), upper: nominal + borrowable };
  });
}

/**
 * Returns the seats that a level is entitled to: its last peak demand, at least its lower bound and, unless it's exempt, at most its
 * nominal seats.
 */
const owedSeats = ({ isExempt, bounds, demand }: Claim): number =>
  Math.max(bounds.lower, isExempt ? demand.peak : Math.min(bounds.nominal, demand.peak));

/** Finds by bisection the input between 0 and `high` at which an increasing function reaches `goal`. Returns `high` if it never does. */
function solve(grow: (value: number) => number, goal: number, high: number): number {
  let low = 0;
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (grow(middle) < goal) low = middle;
    else high = middle;
  }
  return high;
}

/** Returns each level's limit for the next period. All limited levels get the same multiple of their demand, within their bounds. */
export function currentLimits(claims: readonly Claim[]): number[] {
  const total = sum(claims.map(({ bounds }) => bounds.nominal));
  // Whether the levels together are entitled to all seats. Only then do exempt levels take seats away from limited levels.
  const isScarce = sum(claims.map(owedSeats)) >= total;
  const seatsAt = (factor: number, claim: Claim): number => {
    const { isExempt, bounds, demand } = claim;
    const owed = owedSeats(claim);
    if (isExempt) return owed;
    if (isScarce) return bounds.lower + factor * (owed - bounds.lower);
    return Math.min(bounds.upper, Math.max(owed, factor * Math.max(owed, demand.smoothed)));
  };
  const counted = claims.filter(({ isExempt }) => isScarce || !isExempt);
  const factor = solve((each) => counted.reduce((seats, claim) => seats + seatsAt(each, claim), 0), total, isScarce ? 1 : total);
  return claims.map((claim) => Math.round(seatsAt(factor, claim)));
}

/** Tracks a level's seat demand over one period. */
export class DemandMeter {
  private seats = 0;
  private peak = 0;
  private seatMs = 0;
  private squaredSeatMs = 0;
  private changedMs: number;

  constructor(private sinceMs: number) {
    this.changedMs = sinceMs;
  }

  add(seats: number, nowMs: number): void {
    const seatMs = this.seats * (nowMs - this.changedMs);
    this.seatMs += seatMs;
    this.squaredSeatMs += this.seats * seatMs;
    this.changedMs = nowMs;
    this.seats += seats;
    this.peak = Math.max(this.peak, this.seats);
  }

  endPeriod(before: Demand, nowMs: number): Demand {
    if (nowMs === this.sinceMs) return before;
    this.add(0, nowMs);
    const { peak } = this;
    const average = this.seatMs / (nowMs - this.sinceMs);
    const deviation = Math.sqrt(Math.max(0, this.squaredSeatMs / (nowMs - this.sinceMs) - average * average));
    const usual = average + deviation;
    this.sinceMs = nowMs;
    this.peak = this.seats;
    this.seatMs = this.squaredSeatMs = 0;
    return { peak, average, deviation, smoothed: usual + DEMAND_DECAY * Math.max(0, before.smoothed - usual) };
  }
}
