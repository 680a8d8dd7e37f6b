/** Who imports whom: the table of architecture.ts, entry points only, packages only where they have a reason. */
import { posix } from 'node:path';
import ts from './typescript.ts';
import { groups, nestedModules, isStandardLibrary, allowedImports, layers, packages, typeImports, uiLayers } from './architecture.ts';
import { at, walk, type SourceFile } from './source.ts';

/** One import of a file. */
export interface Import {
  readonly specifier: string;
  readonly node: ts.Node;
  readonly typesOnly: boolean;
}

/** The module a file stands in; undefined for files outside src and workers (tests, scripts), which may import anything. */
export function moduleOf(path: string): string | undefined {
  if (path === 'src/main.ts') return 'main';
  if (path.startsWith('workers/')) return 'workers';
  const [, group = '', member = ''] = /^src\/([^/]+)\/([^/]+)\//.exec(path) ?? [];
  const ungrouped = groups[group]?.includes(member) ? path.replace(`${group}/`, '') : path;
  // The table lists an inner module after the one that encloses it.
  const nested = Object.keys(nestedModules).findLast((name) => ungrouped.startsWith(`src/${name}/`) || ungrouped === `src/${name}.ts`);
  return nested ?? /^src\/([^/]+)\//.exec(ungrouped)?.[1];
}

/** Four gates need each file's imports, and finding them means walking the whole syntax tree. */
const importsByFile = new WeakMap<SourceFile, Import[]>();

/** Every import of a file: static, re-exporting, dynamic, and of types alone. */
export function importsOf(file: SourceFile): Import[] {
  const known = importsByFile.get(file);
  if (known) return known;
  const found: Import[] = [];
  importsByFile.set(file, found);
  walk(file.tree, (node) => {
    if (ts.isImportDeclaration(node)) {
      found.push({ specifier: (node.moduleSpecifier as ts.StringLiteral).text, node, typesOnly: isTypeImport(node) });
    } else if (ts.isExportDeclaration(node) && node.moduleSpecifier) {
      found.push({ specifier: (node.moduleSpecifier as ts.StringLiteral).text, node, typesOnly: node.isTypeOnly });
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const [argument] = node.arguments;
      if (argument && ts.isStringLiteralLike(argument)) found.push({ specifier: argument.text, node, typesOnly: false });
    } else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument) && ts.isStringLiteral(node.argument.literal)) {
      found.push({ specifier: node.argument.literal.text, node, typesOnly: true });
    }
  });
  return found;
}

/** Each file of the texts is an entry point, so that the page loads only the texts that it shows. */
const TEXTS = '#texts/';

/** The module that an import such as `#raft` names. */
export const moduleNamed = (specifier: string): string => (specifier.startsWith(TEXTS) ? 'texts' : specifier.slice(1));

/** Where an import leads; `aliases` are package.json's `imports`, by name. A package leads nowhere here. */
export function targetOf(from: string, specifier: string, aliases: Readonly<Record<string, unknown>>): string | undefined {
  if (specifier.startsWith('.')) return posix.join(posix.dirname(from), specifier);
  if (specifier.startsWith(TEXTS)) return `src/texts/${specifier.slice(TEXTS.length)}`;
  const alias = aliases[specifier];
  return typeof alias === 'string' ? posix.normalize(alias) : undefined;
}

function isTypeImport({ importClause }: ts.ImportDeclaration): boolean {
  return importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
}

function layerProblem(...paths: [from: string, to: string]): string | undefined {
  const [from = '', to = ''] = paths.map((path) => path.split('/')[2]);
  const unknown = [from, to].find((layer) => !uiLayers.includes(layer));
  if (unknown !== undefined) return `src/ui/${unknown} is in no layer`;
  return uiLayers.indexOf(to) > uiLayers.indexOf(from) ? `ui/${from} may not import ui/${to}` : undefined;
}

function relativeProblem(file: SourceFile, module: string, specifier: string): string | undefined {
  const bare = specifier.replace(/\?(raw|url|inline)$/, '');
  if (!/\.(ts|mjs|svelte|json|css|html|svg|yaml|txt|md)$/.test(bare)) return `names "${specifier}" without its ending`;
  const path = posix.join(posix.dirname(file.path), bare);
  if (module === 'command' && path === 'package.json') return undefined;
  const target = moduleOf(path);
  if (target === module) return module === 'ui' ? layerProblem(file.path, path) : undefined;
  if (target !== undefined && nestedModules[module]?.mayUseEnclosing && module.startsWith(`${target}/`)) return undefined;
  return `reaches into ${target ?? 'a place outside src and workers'} by the path "${specifier}"; import its entry point (#name)`;
}

function aliasProblem(module: string, { specifier, typesOnly }: Import, aliases: readonly string[]): string | undefined {
  const target = moduleNamed(specifier);
  if (target !== 'texts' && !aliases.includes(specifier)) return `imports "${specifier}", which is not an entry point`;
  if (target === module) return `imports its own module by "${specifier}"; inside a folder use relative imports`;
  if (target === 'releases' && groups['os']!.includes(module.split('/')[0]!)) return `${module} may not import ${target}`;
  if (isStandardLibrary(target) && !isStandardLibrary(module)) return undefined;
  if (!typesOnly && typeImports[module]?.includes(target)) return `${module} may only import types from ${target}`;
  return allowedImports[module]?.includes(target) ? undefined : `${module} may not import ${target}`;
}

function packageProblem(module: string, { specifier, typesOnly: isTypes }: Import): string | undefined {
  const rule = packages.find(({ name }) =>
    name.endsWith(':') ? specifier.startsWith(name) : specifier === name || specifier.startsWith(`${name}/`),
  );
  if (!rule) return `uses the package "${specifier}", which has no entry in the list of packages`;
  if (!rule.modules.includes(module)) return `${module} may not use the package "${rule.name}" (${rule.why})`;
  return rule.types && !isTypes ? `may only import types from "${rule.name}"` : undefined;
}

/** Everything a file imports against the rules, as `path:line: what`. `aliases` are the names of package.json's `imports`. */
export function importProblems(file: SourceFile, aliases: readonly string[]): string[] {
  const module = moduleOf(file.path);
  if (module === undefined) return [];
  if (!(module in allowedImports)) return [`${file.path}: the folder ${module} is not in tests/gates/architecture.ts`];
  return importsOf(file).flatMap((each) => {
    const { specifier } = each;
    let problem: string | undefined;
    if (specifier.startsWith('.')) problem = relativeProblem(file, module, specifier);
    else if (specifier.startsWith('#')) problem = aliasProblem(module, each, aliases);
    else problem = packageProblem(module, each);
    return problem ? [`${at(file, each.node)}: ${problem}`] : [];
  });
}

/** A worker has the layer of `src/cluster`, except the drill's, which runs whole labs. */
const layerOfWorker = (path: string): string => (path === 'workers/drill.ts' ? 'lab' : 'cluster');

/** The imports that lead to a higher layer, whatever the table of modules allows. */
export function upwardImports(file: SourceFile, aliases: Readonly<Record<string, unknown>>): string[] {
  const [top, own = ''] = file.path.split('/');
  if (top === 'src' && !layers.includes(own)) return [`${file.path}: src/${own} is in no layer`];
  const ceiling = top === 'src' ? own : layerOfWorker(file.path);
  return importsOf(file).flatMap(({ specifier, node }) => {
    const layer = targetOf(file.path, specifier, aliases)?.match(/^src\/([^/]+)/)?.[1] ?? ceiling;
    return layers.indexOf(layer) > layers.indexOf(ceiling) ? [`${at(file, node)}: src/${layer} is a higher layer than src/${ceiling}`] : [];
  });
}
