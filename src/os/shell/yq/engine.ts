/** Sets up jq's engine with yq's data model, prelude and builtins. */
import type { Regexps } from '#stdlib';
import { builtins as jqBuiltins } from '../jq/builtins.ts';
import { baseScope, run } from '../jq/evaluate.ts';
import type { Filter } from '../jq/syntax.ts';
import { yamlBuiltins } from './builtins.ts';
import { compile } from './compile.ts';
import { nodesOf, Selection, yamlModel, type Context, type Nodes } from './model.ts';
import { YqError } from './node.ts';
import { ALIASES, PRELUDE } from './prelude.ts';
import { badExpression, normalName, parseExpression } from './syntax.ts';

type Prepared = (input: Nodes, variables?: Readonly<Record<string, unknown>>) => Nodes;

/** Returns a function that compiles expressions. Compiling and running throw YqError or JqError. */
export function createEngine(context: Context): (source: string) => Prepared {
  const builtins = new Map([...jqBuiltins, ...yamlBuiltins(context)]);
  builtins.set('yq::eval/1', (item, [sources], scope) =>
    [...run(sources!, item, scope)].flatMap(({ value }) => [...run(toFilter(String(value)), item, scope)]),
  );
  const regexps: Regexps = { ...context.regexps, compile: (source) => context.regexps.compile(source, { dialect: 'go' }) };
  const dialect = { prelude: PRELUDE, model: yamlModel(context), meter: context.meter, regexps };
  const base = baseScope(builtins, new Map([['__now', context.wallMs / 1000]]), { next: () => null, isEmpty: true }, dialect);

  const names = new Map<string, string>();
  for (const [full, name] of [PRELUDE, ...builtins.keys()].join().matchAll(/yq::(\w+)/g))
    names.set(normalName(name!.replace(/^at_/, '@')), full);
  for (const [, alias, name] of ALIASES.matchAll(/(\S+)=(\S+)/g)) names.set(alias!, names.get(name!)!);
  const resolve = (name: string, count: number): string => {
    const signature = `${names.get(name)}/${count}`;
    if (base.findFunction(signature) || builtins.has(signature)) return names.get(name)!;
    throw count === 0 ? new YqError(`'${name}' expects 1 arg but received none`) : badExpression();
  };
  const toFilter = (source: string): Filter => compile(parseExpression(source, [...names.keys()]), resolve);

  return (source) => {
    const filter = toFilter(source);
    return (input, values = {}) => {
      const variables = new Map(Object.entries(values).map(([name, value]) => [name, { value }]));
      return [...run(filter, new Selection(context, input), { ...base, variables })].flatMap((item) => nodesOf(context, item));
    };
  };
}
