/** Evaluates the subexpressions of a CEL expression, and tracks which field of which object each of them reads. */
import { CelError, deepEqual, type CelExpression, type CelProgram } from '#apimachinery';
import type { Values } from '../values.ts';
import { ANY_ITEM, fieldAt, type FieldPath } from './field-path.ts';

/** Where a value comes from: its variable, object and field. */
export interface Place {
  /** The variable that the expression starts from, such as `pods` or `printed`. */
  readonly source: string;
  /** The object or entry, if the source is a list. */
  readonly item?: unknown;
  /** The path without its indexes, such as `spec.containers.image`. */
  readonly field: string;
  readonly path: FieldPath;
}

export const isWhole = ({ item, field }: Place): boolean => item === undefined && field === '';
const inside = (place: Place | undefined, name: string): Place | undefined =>
  place && { ...place, field: place.field ? `${place.field}.${name}` : name, path: [...place.path, name] };

export class Scope {
  constructor(
    private readonly program: CelProgram,
    private readonly values: Values,
    private readonly places: ReadonlyMap<string, Place | undefined> = new Map(),
  ) {}

  /** Evaluates part of the expression. Returns undefined if it has no value, such as a field that isn't set. */
  value(node: CelExpression): unknown {
    try {
      // For `quantity(x)`, evaluate only `x`, so that the value is displayed as it was written.
      return this.program.evaluate(this.values, node.type === 'call' && node.name === 'quantity' ? node.parameters[0] : node);
    } catch (error) {
      if (error instanceof CelError) return undefined;
      throw error;
    }
  }

  /** Returns the scope in which `name` stands for an item of `list`. */
  with(name: string, list: CelExpression, item: unknown, index: number): Scope {
    const values: Values = (asked) => (asked === name ? item : this.values(asked));
    return new Scope(this.program, values, new Map(this.places).set(name, this.#itemPlace(list, item, index)));
  }

  #itemPlace(list: CelExpression, item: unknown, index: number): Place | undefined {
    if (list.type === 'list') return this.place(list.items[index]);
    const [variable, result, more] = list.type === 'call' && list.name === 'map' ? list.parameters : [];
    if (list.type === 'call' && list.of && variable?.type === 'name')
      return this.with(variable.name, list.of, fieldAt(this.value(list.of), [more ? -1 : index]), index).place(more ?? result);
    const place = this.place(list);
    if (!place || isWhole(place)) return place && { ...place, item };
    // Look the item up in the original list, because the expression may have filtered it. A map's keys or a string's parts have no index.
    const items = fieldAt(place.item, place.path) ?? [];
    if (!Array.isArray(items)) return place;
    const { field } = place.field.endsWith('conditions') ? inside(place, (item as { type?: string } | undefined)?.type ?? '')! : place;
    const at = items[index] === item && item !== undefined ? index : items.findIndex((each) => deepEqual(each, item));
    return { ...place, field, path: [...place.path, at < 0 ? ANY_ITEM : at] };
  }

  /** Returns the object and field that an expression reads, or undefined for a constant. */
  place(node: CelExpression | undefined): Place | undefined {
    switch (node?.type) {
      case 'name':
        return this.places.has(node.name) ? this.places.get(node.name) : { source: node.name, field: '', path: [] };
      case 'field':
        return inside(this.place(node.of), node.name);
      case 'index': {
        const [key, place] = [this.value(node.key), this.place(node.of)];
        return typeof key === 'string' && place && !isWhole(place)
          ? inside(place, key)
          : this.#itemPlace(node.of, this.value(node), Number(key));
      }
      case 'call': {
        const isMapped = node.name === 'map' && node.parameters[0]?.type === 'name' && this.place(node.of)?.item !== undefined;
        return isMapped ? this.#itemPlace(node, undefined, -1) : this.place(node.of ?? node.parameters[0]);
      }
      case 'operator':
        return node.operands.map((each) => this.place(each)).find(Boolean);
      case 'list':
        return this.place(node.items[0]);
      default:
        return undefined;
    }
  }
}
