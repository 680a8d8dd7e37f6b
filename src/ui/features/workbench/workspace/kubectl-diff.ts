/** Reads the output of `kubectl diff`. */

export interface ObjectDiff {
  /** As in "Deployment default/web". */
  readonly title: string;
  readonly isNew: boolean;
  /** Diff lines, which start with `+`, `-` or a space. */
  readonly lines: readonly string[];
}

/** Turns kubectl's file name, `[group.]version.Kind.namespace.name`, into a title. */
function titleOf(fileName: string): string {
  const [, kind, namespace, name] = /(?:^|\.)([A-Z][^.]*)\.([^.]*)\.(.+)$/.exec(fileName) ?? [];
  return kind ? `${kind} ${namespace ? `${namespace}/` : ''}${name}` : fileName;
}

/** Whether a hunk changes only `metadata.generation`, which the API server increments on every change and which tells the user nothing. */
const isOnlyGeneration = (hunk: readonly string[]): boolean => hunk.every((line) => /^(?: |[+-] {2}generation: \d+$)/.test(line));

export function parseDiff(output: string): ObjectDiff[] {
  return output
    .split(/^diff /m)
    .slice(1)
    .map((part) => {
      const [head = '', ...texts] = part.split(/^@@.*\n/m);
      const all = texts.map((text) => text.replace(/\n$/, '').split('\n'));
      const hunks = all.every(isOnlyGeneration) ? all : all.filter((hunk) => !isOnlyGeneration(hunk));
      return {
        title: titleOf(head.split('\n')[0]!.replace(/.*\//, '')),
        isNew: /^@@ -0,0 /m.test(part),
        lines: hunks.flatMap((hunk, at) => (at === 0 ? hunk : [' …', ...hunk])),
      };
    });
}
