/**
 * Runs a benchmark for two builds. A shared machine can change its speed by half within minutes. Two runs at the same time suffer the same
 * changes, so the ratio of their CPU times still repeats.
 */
import type { Build, Figures, OfBuild, Together } from './benchmark.ts';

export const alone: Together = () => Promise.resolve();

/** A meeting point for two runs. Once one has left, the other no longer waits for it. */
class Meeting {
  private release: (() => void) | undefined;
  private hasLeft = false;

  readonly together: Together = () => {
    if (this.release || this.hasLeft) return Promise.resolve(this.releaseOther());
    return new Promise((resolve) => {
      this.release = resolve;
    });
  };

  leave(): void {
    this.hasLeft = true;
    this.releaseOther();
  }

  private releaseOther(): void {
    this.release?.();
    this.release = undefined;
  }
}

/** Returns each build's figures, in the order of `builds`. `at` counts the pairs, so that neither build always goes first. */
export async function runPair(benchmark: OfBuild, builds: readonly [Build, Build], at: number): Promise<Figures[]> {
  const inTurn = <T>(both: readonly T[]): T[] => (at % 2 === 0 ? [...both] : both.toReversed());
  const figures: Figures[] = [];
  if (benchmark.isSimultaneous) {
    const meeting = new Meeting();
    const runs = inTurn(builds).map((build) => benchmark.runBuild(build, meeting.together).finally(() => meeting.leave()));
    // Both get to close their browsers before a failure ends the program.
    await Promise.allSettled(runs);
    figures.push(...(await Promise.all(runs)));
  } else {
    for (const build of inTurn(builds)) figures.push(await benchmark.runBuild(build, alone));
  }
  return inTurn(figures);
}
