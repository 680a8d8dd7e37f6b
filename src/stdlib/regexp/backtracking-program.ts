/** Compiles a syntax tree into instructions for the backtracking matcher. */
import { compileRe2 } from './re2.ts';
import { re2Source } from './re2-source.ts';
import type { Assertion, Node, Repeat } from './tree.ts';

export type Instruction =
  /** Consumes one character; `step` is -1 inside a look-behind. */
  | { readonly op: 'character'; readonly test: (code: number) => boolean; readonly step: 1 | -1 }
  | { readonly op: 'assert'; readonly kind: Assertion }
  /** Continues at `first`, and at `second` if that fails. */
  | { readonly op: 'split'; first: number; second: number }
  | { readonly op: 'jump'; to: number }
  /** Stores the position in a register. */
  | { readonly op: 'save'; readonly register: number }
  /** Records a capture group, from the position saved in `register` to the current one. */
  | { readonly op: 'capture'; readonly index: number; readonly register: number }
  /** Exits a loop if its current iteration consumed nothing. `register` holds the position where that iteration began. */
  | { readonly op: 'leaveIfEmpty'; readonly register: number; to: number }
  | { readonly op: 'reference'; readonly index: number; readonly ignoreCase: boolean; readonly step: 1 | -1 }
  /** Runs the following instructions up to their `match` once, then continues at `to`. */
  | { readonly op: 'nested'; readonly kind: 'look' | 'negatedLook' | 'atomic'; to: number }
  | { readonly op: 'match' };

export interface Program {
  readonly instructions: readonly Instruction[];
  /** The number of registers. The first ones hold the start and end of each group. */
  readonly registerCount: number;
}

/** The most results that one character class caches. Results for ASCII characters are always cached. */
const CLASS_CACHE_MAX = 4_096;

/** Returns a test for a character class. It uses RE2, so that both engines agree on case folding and Unicode. */
function classTest(source: string): (code: number) => boolean {
  const compiled = compileRe2(source);
  const known = new Map<number, boolean>();
  return (code) => {
    let isMember = known.get(code);
    if (isMember === undefined) {
      isMember = compiled.testExact(String.fromCodePoint(code));
      if (code < 128 || known.size < CLASS_CACHE_MAX) known.set(code, isMember);
    }
    return isMember;
  };
}

class Compiler implements Program {
  readonly instructions: Instruction[] = [];
  private readonly tests = new Map<string, (code: number) => boolean>();

  constructor(public registerCount: number) {}

  private get next(): number {
    return this.instructions.length;
  }

  add<T extends Instruction>(instruction: T): T {
    this.instructions.push(instruction);
    return instruction;
  }

  private testOf(node: Node): (code: number) => boolean {
    if (node.type === 'character' && !node.ignoreCase) return (code) => code === node.code;
    const source = re2Source(node);
    if (!this.tests.has(source)) this.tests.set(source, classTest(source));
    return this.tests.get(source)!;
  }

  private choice(items: readonly Node[], step: 1 | -1): void {
    const jumps = items.slice(0, -1).map((item) => {
      const split = this.add({ op: 'split', first: this.next + 1, second: 0 as number });
      this.compile(item, step);
      split.second = this.next + 1;
      return this.add({ op: 'jump', to: 0 as number });
    });
    this.compile(items.at(-1)!, step);
    for (const jump of jumps) jump.to = this.next;
  }

  private repeat({ body, min, max, isLazy }: Repeat, step: 1 | -1): void {
    for (let round = 0; round < min; round++) this.compile(body, step);
    const splits: { first: number; second: number }[] = [];
    const addSplit = (): number => splits.push(this.add({ op: 'split', first: this.next + 1, second: this.next + 1 }));
    if (max === Infinity) {
      const head = this.next;
      const register = body.type === 'character' || body.type === 'class' ? undefined : this.registerCount++;
      addSplit();
      if (register !== undefined) this.add({ op: 'save', register });
      this.compile(body, step);
      if (register !== undefined) this.add({ op: 'leaveIfEmpty', register, to: this.next + 2 });
      this.add({ op: 'jump', to: head });
    } else
      for (let round = min; round < max; round++) {
        addSplit();
        this.compile(body, step);
      }
    for (const split of splits) split[isLazy ? 'first' : 'second'] = this.next;
  }

  private nested(kind: 'look' | 'negatedLook' | 'atomic', body: Node, step: 1 | -1): void {
    const nested = this.add({ op: 'nested', kind, to: 0 as number });
    this.compile(body, step);
    this.add({ op: 'match' });
    nested.to = this.next;
  }

  compile(node: Node, step: 1 | -1): void {
    switch (node.type) {
      case 'character':
      case 'class':
        return void this.add({ op: 'character', test: this.testOf(node), step });
      case 'assertion':
        return void this.add({ op: 'assert', kind: node.kind });
      case 'sequence':
        return (step === 1 ? node.items : [...node.items].reverse()).forEach((item) => this.compile(item, step));
      case 'choice':
        return this.choice(node.items, step);
      case 'group': {
        const { register } = this.add({ op: 'save', register: this.registerCount++ });
        this.compile(node.body, step);
        return void this.add({ op: 'capture', index: node.index, register });
      }
      case 'repeat':
        return this.repeat(node, step);
      case 'look':
        return this.nested(node.isNegated ? 'negatedLook' : 'look', node.body, node.isBehind ? -1 : 1);
      case 'atomic':
        return this.nested('atomic', node.body, step);
      case 'reference':
        return void this.add({ op: 'reference', index: node.index, ignoreCase: node.ignoreCase, step });
      case 'keep':
        return void this.add({ op: 'save', register: 0 });
    }
  }
}

/** Compiles a tree that has `groupCount` groups, counting the whole match. */
export function compileProgram(tree: Node, groupCount: number): Program {
  const compiler = new Compiler(2 * groupCount);
  compiler.compile(tree, 1);
  compiler.add({ op: 'match' });
  return compiler;
}
