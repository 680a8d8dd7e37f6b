/** Reads the output of `kubectl diff`. */

/** What would change in one object. */
export interface ObjectDiff {
  /** As in "Deployment default/web". */
  readonly title: string;
  readonly isNew: boolean;
  /** They start with `+`, `-` or a space. */
  readonly lines: readonly string[];
}

/** kubectl names each file `[group.]version.Kind.namespace.name`. */
function titleOf(fileName: string): string {
  const [, kind, namespace, name] = /(?:^|\.)([A-Z][^.]*)\.([^.]*)\.(.+)$/.exec(fileName) ?? [];
  return kind ? `${kind} ${namespace ? `${namespace}/` : ''}${name}` : fileName;
}

export function parseDiff(output: string): ObjectDiff[] {
  return output
    .split(/^diff /m)
    .slice(1)
    .map((part) => {
      const [command = '', , , firstHunk = '', ...lines] = part.replace(/\n$/, '').split('\n');
      return {
        title: titleOf(command.slice(command.lastIndexOf('/') + 1)),
        isNew: firstHunk.startsWith('@@ -0,0 '),
        lines: lines.map((line) => (line.startsWith('@@') ? ' …' : line)),
      };
    });
}
