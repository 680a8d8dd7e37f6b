/** No file needs itself: imports between files, of types too, form no circle, within a module or across entry points. */
import { layeredFolders } from './architecture.ts';
import { importsOf, targetOf } from './imports.ts';
import type { SourceFile } from './source.ts';

type Graph = ReadonlyMap<string, readonly string[]>;

/** Which files each file imports; `aliases` are package.json's `imports`, by name. */
function graphOf(files: readonly SourceFile[], aliases: Readonly<Record<string, unknown>>): Graph {
  const paths = new Set(files.map(({ path }) => path));
  return new Map(
    files.map((file) => [
      file.path,
      [...new Set(importsOf(file).map(({ specifier }) => targetOf(file.path, specifier, aliases) ?? specifier))].filter((path) =>
        paths.has(path),
      ),
    ]),
  );
}

/** The shortest way from one file to another along imports, both included; undefined where there is none. */
function wayBetween(graph: Graph, from: string, to: string): readonly string[] | undefined {
  const cameFrom = new Map<string, string | undefined>([[from, undefined]]);
  for (const path of cameFrom.keys()) {
    if (path === to) {
      const way: string[] = [];
      for (let at: string | undefined = path; at !== undefined; at = cameFrom.get(at)) way.unshift(at);
      return way;
    }
    for (const next of graph.get(path) ?? []) if (!cameFrom.has(next)) cameFrom.set(next, path);
  }
  return undefined;
}

/** Files that stand in a circle or behind one: what is left when files that import nothing of the rest are taken away again and again. */
function tangled(graph: Graph): Set<string> {
  const left = new Set(graph.keys());
  for (let before = Infinity; left.size < before;) {
    before = left.size;
    for (const path of left) if (!graph.get(path)!.some((next) => left.has(next))) left.delete(path);
  }
  return left;
}

/** An import from `a/b/c.ts` to `a/d/e.ts` becomes one from `a/b` to `a/d`. */
function folderGraph(graph: Graph): Graph {
  const folders = new Map<string, string[]>();
  for (const [from, targets] of graph)
    for (const to of targets.filter((path) => layeredFolders.some((folder) => from.startsWith(folder) && path.startsWith(folder)))) {
      const depth = from.split('/').findIndex((name, at) => name !== to.split('/')[at]) + 1;
      const [source = '', target = ''] = [from, to].map((path) => path.split('/', depth).join('/'));
      folders.set(source, [...new Set(folders.get(source)).add(target)]);
    }
  return folders;
}

/** Reports each import cycle once. */
export function circleProblems(files: readonly SourceFile[], aliases: Readonly<Record<string, unknown>>): string[] {
  const graph = graphOf(files, aliases);
  const ofFiles = cyclesIn(graph, 'files');
  return ofFiles.length > 0 ? ofFiles : cyclesIn(folderGraph(graph), 'folders');
}

function cyclesIn(graph: Graph, what: string): string[] {
  const told = new Set<string>();
  const problems: string[] = [];
  for (const path of tangled(graph)) {
    if (told.has(path)) continue;
    const way = graph
      .get(path)!
      .flatMap((next) => [wayBetween(graph, next, path) ?? []])
      .find(({ length }) => length > 0);
    if (!way) continue;
    const circle = [path, ...way];
    for (const member of circle) told.add(member);
    problems.push(`${circle.join(' → ')}: these ${what} need each other; move what both use into a file of its own`);
  }
  return problems;
}
