/** A block of the configuration, which inherits each directive that it doesn't set from the block around it. */
import type { Directive } from './syntax.ts';

const NONE: readonly Directive[] = [];

export class Scope {
  readonly directives: readonly Directive[];
  /** The `if` and `limit_except` blocks directly inside this block. */
  readonly branches = new Map<Directive, Scope>();
  private readonly byName = new Map<string, Directive[]>();

  constructor(
    readonly directive: Directive,
    readonly parent?: Scope,
  ) {
    this.directives = directive.block ?? NONE;
    for (const child of this.directives) {
      const list = this.byName.get(child.name);
      if (list) list.push(child);
      else this.byName.set(child.name, [child]);
    }
  }

  /** Returns the directives with this name that are set in this block itself, without inherited ones. */
  own(name: string): readonly Directive[] {
    return this.byName.get(name) ?? NONE;
  }

  /** Returns the nearest block that has one of the directives. */
  nearest(name: string, other = name): Scope | undefined {
    return this.byName.has(name) || this.byName.has(other) ? this : this.parent?.nearest(name, other);
  }

  /** Returns the directives with this name from the nearest block that sets any. */
  all(name: string): readonly Directive[] {
    return this.byName.get(name) ?? this.parent?.all(name) ?? NONE;
  }

  /** Returns the first argument of the directive that applies here. */
  value(name: string): string | undefined {
    return this.all(name)[0]?.args[0];
  }

  isOn(name: string, byDefault: boolean): boolean {
    const value = this.value(name);
    return value === undefined ? byDefault : value.toLowerCase() !== 'off';
  }
}
