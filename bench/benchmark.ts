/** What a benchmark is. */

/** Figures by their name, which ends in the unit. */
export type Figures = Readonly<Record<string, number>>;

/** A version of the lab. Each part is built on first use. */
export interface Build {
  /** The site's folder. */
  site(): string;
  /** The URL of the package's simulator. */
  simulator(): string;
}

/** Resolves when the other run of a pair has got as far. Without a pair, it resolves at once. */
export type Together = () => Promise<void>;

interface Named {
  readonly name: string;
  /** If this is set, it's printed and the benchmark doesn't run. */
  readonly skipReason?: string | undefined;
}

/** It measures only this checkout. `at` counts the runs and seeds them. */
interface OfSources extends Named {
  run(at: number): Promise<Figures> | Figures;
}

/** It measures any build, so it can compare two. */
export interface OfBuild extends Named {
  runBuild(build: Build, together: Together): Promise<Figures>;
  /** Whether two builds run at the same time, which suits CPU time and memory. Otherwise they take turns, as waits must. */
  readonly isSimultaneous?: boolean;
}

export type Benchmark = OfSources | OfBuild;
