/** Executes a parsed Go template, with the error messages of text/template. */
import { computedArgument, constantArgument } from './arguments.ts';
import { goText } from './format.ts';
import { callText, operandText, pipeText, type Block, type Call, type Node, type Operand, type Pipe } from './nodes.ts';
import type { Definition, Template } from './parser.ts';
import { byteCount, STRING_LENGTH_MAX } from './strings.ts';
import {
  isMap,
  isNil,
  isTrue,
  isWhole,
  itemsOf,
  sortedEntries,
  typeName,
  typeOf,
  type GoFunction,
  type GoFunctions,
  type GoMap,
} from './values.ts';

/** An execution error, with Go's message and the output up to that point. */
export class TemplateError extends Error {
  constructor(
    message: string,
    readonly printed: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** Thrown when a template exceeds one of the lab's limits. Enclosing templates rethrow it unchanged. */
export class TemplateLimitError extends TemplateError {}

/**
 * The step budget that keeps a synchronous template from blocking its thread. Templates that call each other through functions share one.
 */
export interface Budget {
  /** The steps used so far. Each node and each `range` iteration costs one, and functions cost more for larger data. */
  steps: number;
  readonly stepsMax: number;
}

export interface TemplateOptions {
  readonly functions: GoFunctions;
  /** Go's `missingkey` option, which decides whether a missing map key gives no value (`invalid`), nil (`zero`) or an error. */
  readonly missingKey: 'invalid' | 'zero' | 'error';
  /** Finds the template that `{{template}}` names. By default, only the definitions of the same file count. */
  readonly find?: (name: string) => Definition | undefined;
  readonly budget?: Budget;
}

interface Variable {
  readonly name: string;
  value: unknown;
}

type Invocation = Extract<Node, { type: 'template' }>;
type Selection = Extract<Operand, { names: unknown }>;

/** The node that an error points to. */
type Place = Operand | Call | Pipe | Invocation;

function placeText(place: Place): string {
  if ('calls' in place) return pipeText(place);
  if ('operands' in place) return callText(place);
  if (place.type !== 'template') return operandText(place);
  return `{{template ${JSON.stringify(place.name)}${place.pipe ? ` ${pipeText(place.pipe)}` : ''}}}`;
}

/** Means that no value was piped in, as opposed to nil. */
const NONE = Symbol('none');
/** The maximum depth of nested template calls. */
const MAX_DEPTH = 1_000;
const MAX_STEPS = 2_000_000;
const OUTPUT_LENGTH_MAX = 4 * STRING_LENGTH_MAX;
const CHARACTERS_PER_STEP = 64;
const ITEMS_PER_STEP = 16;

const stepsFor = (value: unknown): number =>
  typeof value === 'string' ? value.length / CHARACTERS_PER_STEP : Array.isArray(value) ? value.length / ITEMS_PER_STEP : 0;

type ControlFlow = 'on' | 'break' | 'continue';

function* countTo(end: bigint): Generator<readonly [bigint, bigint]> {
  for (let at = 0n; at < end; at++) yield [at, at];
}

class Execution {
  output = '';
  private place: Place = { at: 0, type: 'dot' };
  private variables: Variable[];
  private depth = 0;
  /** The current item of each enclosing `range`. They're tracked because Go's errors name their type `interface {}`. */
  private readonly items: unknown[] = [];
  constructor(
    private definition: Definition,
    private readonly options: Required<TemplateOptions>,
    data: unknown,
  ) {
    this.variables = [{ name: '$', value: data }];
  }

  private located(message: string): string {
    const { source, file, name } = this.definition;
    const before = source.slice(0, this.place.at).split('\n');
    const where = `${file}:${before.length}:${byteCount(before.at(-1)!)}`;
    return `template: ${where}: executing ${JSON.stringify(name)} at <${placeText(this.place)}>: ${message}`;
  }

  private fail(message: string): never {
    throw new TemplateError(this.located(message), this.output);
  }

  private spend(steps: number): void {
    const { budget } = this.options;
    budget.steps += steps;
    if (budget.steps > budget.stepsMax)
      throw new TemplateLimitError(this.located(`exceeded maximum number of steps (${budget.stepsMax})`), this.output);
    if (this.output.length > OUTPUT_LENGTH_MAX) throw new TemplateLimitError(this.located('memory exhausted'), '');
  }

  /** Runs the template. An error without a position, such as that of an argument check, gets the current node's position. */
  run(data: unknown): void {
    try {
      this.walk(this.definition.nodes, data);
    } catch (error) {
      if (!(error instanceof Error) || error instanceof TemplateError) throw error;
      this.fail(error.message);
    }
  }

  private walk(nodes: readonly Node[], dot: unknown): ControlFlow {
    this.spend(1 + nodes.length);
    for (const node of nodes) {
      const outcome = this.step(node, dot);
      if (outcome !== 'on') return outcome;
    }
    return 'on';
  }

  private step(node: Node, dot: unknown): ControlFlow {
    switch (node.type) {
      case 'text':
        this.output += node.text;
        return 'on';
      case 'action': {
        const value = this.pipeline(node.pipe, dot);
        if (node.pipe.declared.length === 0) this.output += value === undefined ? '<no value>' : goText(value);
        return 'on';
      }
      case 'break':
      case 'continue':
        return node.type;
      case 'template':
        this.call(node, dot);
        return 'on';
      case 'range':
        return this.scoped(() => this.range(node, dot));
      default:
        return this.scoped(() => {
          const value = this.pipeline(node.pipe, dot);
          if (isTrue(value)) return this.walk(node.body, node.type === 'with' ? value : dot);
          return node.other ? this.walk(node.other, dot) : 'on';
        });
    }
  }

  private scoped(act: () => ControlFlow): ControlFlow {
    const known = this.variables.length;
    const outcome = act();
    this.variables.length = known;
    return outcome;
  }

  private call(node: Invocation, dot: unknown): void {
    this.place = node;
    const definition = this.options.find(node.name) ?? this.fail(`template ${JSON.stringify(node.name)} not defined`);
    if (++this.depth > MAX_DEPTH) this.fail(`exceeded maximum template depth (${MAX_DEPTH})`);
    const value = node.pipe ? this.pipeline(node.pipe, dot) : undefined;
    const outer = [this.variables, this.definition] as const;
    [this.variables, this.definition] = [[{ name: '$', value }], definition];
    this.walk(definition.nodes, value);
    [this.variables, this.definition] = outer;
    this.depth--;
  }

  private range({ pipe, body, other }: Block, dot: unknown): ControlFlow {
    const value = this.pipeline(pipe, dot);
    const entries = this.entriesOf(value);
    const known = this.variables.length;
    let isEmpty = true;
    for (const [key, item] of entries) {
      isEmpty = false;
      const [first, second] = pipe.declared;
      if (first !== undefined) {
        const values = second === undefined ? [item] : [key, item];
        for (const [at, name] of pipe.declared.entries()) {
          if (pipe.isAssignment) this.assign(name, values[at]);
          else this.variables.push({ name, value: values[at] });
        }
      }
      this.items.push(item);
      const outcome = this.walk(body, item);
      this.items.pop();
      this.variables.length = known;
      if (outcome === 'break') break;
    }
    return isEmpty && other ? this.walk(other, dot) : 'on';
  }

  private entriesOf(value: unknown): Iterable<readonly [unknown, unknown]> {
    if (isNil(value)) return [];
    if (isWhole(value)) return countTo(BigInt(value));
    if (isMap(value)) return sortedEntries(value);
    return itemsOf(value)?.map((item, at) => [BigInt(at), item] as const) ?? this.fail(`range can't iterate over ${goText(value)}`);
  }

  private assign(name: string, value: unknown): void {
    const variable = this.variables.findLast((one) => one.name === name);
    if (!variable) return this.fail(`undefined variable: ${name}`);
    variable.value = value;
  }

  private pipeline(pipe: Pipe, dot: unknown): unknown {
    this.place = pipe;
    let value: unknown = NONE;
    // Turn a nil result into "no value", as Go does. That's why `(.a).b` works where `.a.b` fails on a nil.
    for (const call of pipe.calls) value = this.command(call, dot, value) ?? undefined;
    for (const name of pipe.declared) {
      if (pipe.isAssignment) this.assign(name, value);
      else this.variables.push({ name, value });
    }
    return value;
  }

  private command(call: Call, dot: unknown, final: unknown): unknown {
    const word = call.operands[0]!;
    if (word.type !== 'pipe') this.place = word;
    if (word.type === 'function') return this.invoke(word.name, this.options.functions[word.name]!, call, dot, final);
    if ('names' in word && word.names.length > 0) return this.select(word, call, dot, final);
    if (call.operands.length > 1 || final !== NONE) this.fail(`can't give argument to non-function ${operandText(word)}`);
    return word.type === 'nil' ? this.fail('nil is not a command') : this.value(word, dot);
  }

  private argument(operand: Operand, type: string, dot: unknown): unknown {
    this.place = operand;
    return operand.type === 'constant' || operand.type === 'nil'
      ? constantArgument(operand, type)
      : computedArgument(this.value(operand, dot), type);
  }

  private invoke(name: string, { params, rest, call: run, steps }: GoFunction, call: Call, dot: unknown, final: unknown): unknown {
    const given = call.operands.slice(1);
    const count = given.length + (final === NONE ? 0 : 1);
    if (rest ? count < params.length : count !== params.length)
      this.fail(
        `wrong number of args for ${name}: want ${rest ? `at least ${params.length} got ${given.length}` : `${params.length} got ${count}`}`,
      );
    const values: unknown[] = [];
    const isLogical = name === 'and' || name === 'or';
    for (const operand of given) {
      const value = this.argument(operand, params[values.length] ?? rest!, dot);
      if (isLogical && isTrue(value) === (name === 'or')) return value;
      values.push(value);
    }
    if (final !== NONE) values.push(computedArgument(final, params[values.length] ?? rest!));
    if (isLogical) return values.at(-1);
    try {
      const result = run(...values);
      if (typeof result === 'string' && result.length > STRING_LENGTH_MAX) throw new Error('memory exhausted');
      this.spend(steps?.(result, values) ?? stepsFor(result) + values.reduce<number>((sum, value) => sum + stepsFor(value), 1));
      return result;
    } catch (error) {
      if (!(error instanceof Error) || error instanceof TemplateLimitError) throw error;
      this.place = call;
      const message = this.located(`error calling ${name}: ${error.message}`);
      throw new (error instanceof RangeError ? TemplateLimitError : TemplateError)(message, this.output, { cause: error });
    }
  }

  private value(operand: Operand, dot: unknown): unknown {
    this.place = operand;
    switch (operand.type) {
      case 'constant':
        return operand.value;
      case 'nil':
        return undefined;
      case 'dot':
        return dot;
      case 'pipe':
        return this.pipeline(operand.pipe, dot);
      case 'function':
        return this.command({ at: operand.at, operands: [operand] }, dot, NONE);
      default:
        return this.select(operand, undefined, dot, NONE);
    }
  }

  /** Follows a path of fields, keys and methods. Only its last part gets the arguments of `call`. */
  private select(word: Selection, call: Call | undefined, dot: unknown, final: unknown): unknown {
    let value = dot;
    if (word.type === 'variable') value = this.variables.findLast(({ name }) => name === word.name)?.value;
    if (word.type === 'chain') value = this.value(word.of, dot);
    for (let at = 0; at < word.names.length; at++) {
      const name = word.names[at]!;
      const own = at === word.names.length - 1 ? call : undefined;
      const methods = typeOf(value)?.methods;
      value =
        methods && Object.hasOwn(methods, name)
          ? this.invoke(name, methods[name]!, own ?? { at: word.at, operands: [word] }, dot, own ? final : NONE)
          : this.field(value, name, own !== undefined && (own.operands.length > 1 || final !== NONE), at > 0);
    }
    return value;
  }

  /** Looks up a field or map key. `isNested` means that the receiver came out of a map, so its static type is `interface {}`. */
  private field(receiver: unknown, name: string, hasArguments: boolean, isNested: boolean): unknown {
    const { missingKey } = this.options;
    if (receiver === null) return this.fail(`nil pointer evaluating interface {}.${name}`);
    if (receiver === undefined) return missingKey === 'error' ? this.fail(`nil data; no entry for key ${JSON.stringify(name)}`) : undefined;
    const type = typeOf(receiver);
    if (type?.kind && Object.hasOwn(receiver, name))
      return hasArguments ? this.fail(`${name} has arguments but cannot be invoked as function`) : (receiver as GoMap)[name];
    if (!isMap(receiver))
      return this.fail(
        `can't evaluate field ${name} in type ${isNested || this.items.includes(receiver) ? 'interface {}' : typeName(receiver)}`,
      );
    if (hasArguments) this.fail(`${name} is not a method but has arguments`);
    if (Object.hasOwn(receiver, name)) return receiver[name];
    if (missingKey === 'error') this.fail(`map has no entry for key ${JSON.stringify(name)}`);
    return missingKey === 'zero' ? (type?.zero ?? null) : undefined;
  }
}

/** Executes a template with `data` as its dot, and returns the output. Throws TemplateError. */
export function executeTemplate(template: Template | Definition, data: unknown, options: TemplateOptions): string {
  const {
    find = (name: string) => ('defined' in template ? template.defined.get(name) : undefined),
    budget = { steps: 0, stepsMax: MAX_STEPS },
  } = options;
  const execution = new Execution(template, { ...options, find, budget }, data);
  execution.run(data);
  return execution.output;
}
