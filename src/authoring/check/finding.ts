/** What playing a file can reveal. */

/** The beginnings of lines that lead to a place in a file, such as a step's heading, a fence and a command. */
export type Landmarks = readonly string[];

export interface Finding {
  /** Only an error fails the check. A note is printed with `--verbose`. */
  readonly level: 'error' | 'lacks' | 'warning' | 'skipped' | 'note';
  /** A line counts from 1. */
  readonly at: number | Landmarks;
  readonly message: string;
}

export type OnFinding = (finding: Finding) => void;

/** An error after which a lesson or task can't be played any further. */
export class Failure extends Error {
  constructor(
    readonly at: Finding['at'],
    message: string,
  ) {
    super(message);
  }
}

const LINE_MARKUP = /^(?:- )?(?:\{ ?)?(?:run: )?["']?/;

/**
 * Looks for each landmark below the previous one, and ignores those that it can't find. Parsed actions and checks carry no lines, because
 * stored attempts are matched by a hash of them.
 */
export function lineOf(text: string, landmarks: Landmarks): number {
  const lines = text.split('\n').map((line) =>
    line
      .trim()
      .replace(/^[`~]{3,} */, '```')
      .replace(LINE_MARKUP, ''),
  );
  let found = 0;
  for (const landmark of landmarks.filter(Boolean)) {
    // A variant's value or a live value has replaced the rest of the line.
    const fits = (line: string): boolean => {
      const valueAt = line.search(/\[\[|\{\{/);
      return line.startsWith(landmark) || (valueAt > 0 && landmark.startsWith(line.slice(0, valueAt)));
    };
    found = lines.findIndex((line, index) => index >= found && fits(line)) + 1 || found;
  }
  return Math.max(found, 1);
}
