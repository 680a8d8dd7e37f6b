/** The backtracking matcher, for what RE2 can't express: back-references, look-around and atomic groups. It has a step limit. */
import { compileProgram, type Instruction, type Program } from './backtracking-program.ts';
import { STEPS_MAX, STEPS_PER_CHARACTER, tooManySteps } from './limits.ts';
import type { Matcher } from './re2.ts';
import { contains, isWordCode, NEWLINE, type Assertion, type Node } from './tree.ts';

/** The maximum length of the backtracking stack. */
const STACK_MAX = 8_000_000;
/** The number of steps after which a search starts memoizing its failures, provided that the table fits in `VISITED_BITS_MAX`. */
const STEPS_BEFORE_MEMOIZING = 2_000;
const VISITED_BITS_MAX = 2 ** 27;

function holds(kind: Assertion, text: string, at: number): boolean {
  const isWordBefore = at > 0 && isWordCode(text.charCodeAt(at - 1));
  const isWordAfter = at < text.length && isWordCode(text.charCodeAt(at));
  switch (kind) {
    case 'start':
      return at === 0;
    case 'end':
      return at === text.length;
    case 'lastLineEnd':
      return at === text.length || (at === text.length - 1 && text.charCodeAt(at) === NEWLINE);
    case 'lineStart':
      return at === 0 || text.charCodeAt(at - 1) === NEWLINE;
    case 'lineEnd':
      return at === text.length || text.charCodeAt(at) === NEWLINE;
    case 'boundary':
      return isWordBefore !== isWordAfter;
    case 'noBoundary':
      return isWordBefore === isWordAfter;
    case 'wordStart':
      return !isWordBefore && isWordAfter;
    case 'wordEnd':
      return isWordBefore && !isWordAfter;
    case 'noWordBefore':
      return !isWordBefore;
    case 'noWordAfter':
      return !isWordAfter;
  }
}

interface Compiled extends Program {
  readonly groupCount: number;
  readonly isLongest: boolean;
  /**
   * Whether failures can be memoized. It's true if the pattern has no back-references, because an instruction that fails at a position then
   * always fails there.
   */
  readonly canRemember: boolean;
}

/** Holds the state and the step budget for all searches in one text. */
class Backtracker {
  private stepsLeft: number;
  private readonly registers: number[];
  /** The backtracking stack, in pairs. A pair is either an instruction and a position to retry, or `~register` and the value to restore. */
  private readonly stack: number[] = [];
  /** One bit for each instruction and position that the current search has tried. */
  private visited: Uint8Array | undefined;
  private rememberAtSteps = 0;
  private wantsLongest = false;
  private best: number[] | undefined;

  constructor(
    private readonly program: Compiled,
    private readonly text: string,
  ) {
    this.stepsLeft = STEPS_MAX + STEPS_PER_CHARACTER * text.length;
    this.registers = new Array<number>(program.registerCount);
  }

  search(from: number, wantsOffsets: boolean): readonly number[] | undefined {
    const { text, registers, program } = this;
    this.wantsLongest = program.isLongest && wantsOffsets;
    this.rememberAtSteps = program.canRemember ? this.stepsLeft - STEPS_BEFORE_MEMOIZING : -Infinity;
    this.visited = this.best = undefined;
    this.stack.length = 0;
    this.stepsLeft -= registers.length;
    registers.fill(-1);
    for (let start = from; start <= text.length && !this.best; start += (text.codePointAt(start) ?? 0) > 0xffff ? 2 : 1) {
      registers[0] = start;
      this.run(0, start, true);
    }
    return this.best;
  }

  private isVisited(counter: number, at: number): boolean {
    const width = this.text.length + 1;
    if (!this.visited) {
      const bits = this.program.instructions.length * width;
      if (this.stepsLeft > this.rememberAtSteps || bits > VISITED_BITS_MAX) return false;
      this.visited = new Uint8Array((bits >> 3) + 1);
      this.stepsLeft -= bits >> 12;
    }
    const bit = counter * width + at;
    const before = this.visited[bit >> 3]!;
    this.visited[bit >> 3] = before | (1 << (bit & 7));
    return this.visited[bit >> 3] === before;
  }

  private set(register: number, value: number): void {
    this.stack.push(~register, this.registers[register]!);
    this.registers[register] = value;
  }

  /** Matches one character. Returns the position after it, or -1. */
  private character({ test, step }: Extract<Instruction, { op: 'character' }>, at: number): number {
    const { text } = this;
    const start = step === 1 ? at : at - ((text.codePointAt(at - 2) ?? 0) > 0xffff ? 2 : 1);
    const code = text.codePointAt(start);
    return code !== undefined && test(code) ? at + step * (code > 0xffff ? 2 : 1) : -1;
  }

  /** Matches a back-reference. Returns the position after it, or -1. */
  private reference({ index, ignoreCase, step }: Extract<Instruction, { op: 'reference' }>, at: number): number {
    const { text } = this;
    const start = this.registers[2 * index]!;
    const length = this.registers[2 * index + 1]! - start;
    const end = at + step * length;
    if (start < 0 || end < 0 || end > text.length) return -1;
    for (let offset = 0, from = Math.min(at, end); offset < length; offset++, this.stepsLeft--) {
      const [one, other] = [text[start + offset]!, text[from + offset]!];
      if (one !== other && !(ignoreCase && one.toLowerCase() === other.toLowerCase())) return -1;
    }
    return end;
  }

  /**
   * Matches a look-around or an atomic group. Returns the position after it, or -1. The recursion is only as deep as the pattern's nesting.
   */
  private nested(kind: 'look' | 'negatedLook' | 'atomic', counter: number, at: number): number {
    const { stack } = this;
    const base = stack.length;
    const end = this.run(counter + 1, at, false);
    // Drop the group's backtracking choices from the stack, but keep its entries that restore registers.
    let kept = base;
    for (let entry = base; entry < stack.length; entry += 2, this.stepsLeft--)
      if (stack[entry]! < 0) {
        stack[kept++] = stack[entry]!;
        stack[kept++] = stack[entry + 1]!;
      }
    stack.length = kept;
    if (kind === 'atomic') return end;
    return end >= 0 === (kind === 'look') ? at : -1;
  }

  /** Records a match of the whole pattern. Returns whether the search is over. */
  private record(at: number): boolean {
    if (!this.best || at > this.best[1]!) {
      this.best = this.registers.slice(0, 2 * this.program.groupCount);
      // Clamp the start, because a `\K` inside a look-ahead could move it past the end.
      this.best.splice(0, 2, Math.min(this.best[0]!, at), at);
      this.stepsLeft -= this.best.length;
    }
    return !this.wantsLongest || at === this.text.length;
  }

  /** Runs instructions until a `match`. Returns the position there, or -1 when every choice has failed. */
  private run(first: number, start: number, isOutermost: boolean): number {
    const { stack, registers, text } = this;
    const { instructions } = this.program;
    const base = stack.length;
    for (let counter = first, at = start; ;) {
      if (--this.stepsLeft < 0 || stack.length > STACK_MAX) throw tooManySteps();
      const instruction = instructions[counter++]!;
      switch (instruction.op) {
        case 'character':
          at = this.character(instruction, at);
          break;
        case 'assert':
          if (!holds(instruction.kind, text, at)) at = -1;
          break;
        case 'split':
          if (isOutermost && this.isVisited(counter - 1, at)) at = -1;
          else stack.push(instruction.second, at);
          counter = instruction.first;
          break;
        case 'jump':
          counter = instruction.to;
          break;
        case 'save':
          this.set(instruction.register, at);
          break;
        case 'capture':
          this.set(2 * instruction.index, Math.min(at, registers[instruction.register]!));
          this.set(2 * instruction.index + 1, Math.max(at, registers[instruction.register]!));
          break;
        case 'leaveIfEmpty':
          if (registers[instruction.register] === at) counter = instruction.to;
          break;
        case 'reference':
          at = this.reference(instruction, at);
          break;
        case 'nested':
          at = this.nested(instruction.kind, counter - 1, at);
          counter = instruction.to;
          break;
        case 'match':
          if (!isOutermost || this.record(at)) return at;
          at = -1;
      }
      while (at < 0) {
        if (stack.length === base) return -1;
        const value = stack.pop()!;
        counter = stack.pop()!;
        if (counter < 0) registers[~counter] = value;
        else at = value;
      }
    }
  }
}

/** Matches a tree that has `groupCount` groups, counting the whole match. */
export function backtrackingMatcher(tree: Node, groupCount: number, isLongest: boolean): Matcher {
  const { instructions, registerCount } = compileProgram(tree, groupCount);
  const canRemember = !contains(tree, ({ type }) => type === 'reference');
  const program: Compiled = { instructions, registerCount, groupCount, isLongest, canRemember };
  return (text) => {
    const backtracker = new Backtracker(program, text);
    return (from, wantsOffsets) => backtracker.search(from, wantsOffsets);
  };
}
