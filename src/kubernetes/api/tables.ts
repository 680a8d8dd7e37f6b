// Builds the Table response for any kind from its column definitions.
import {
  ageOf,
  partialObjectMetadata,
  type KubeObject,
  type ListMeta,
  type Table,
  type TableColumnDefinition,
  type TableRow,
} from '#apimachinery';
import { availableIn, releaseNamed } from '#releases';
import type { Cell, Column, Kind } from './kind.ts';

/** Builds a Table with one row per object. `includeObject` is the request's parameter for how much of the object each row embeds. */
export function tableOf<T extends KubeObject>(
  kind: Kind<T>,
  objects: readonly T[],
  listMeta: ListMeta,
  nowMs: number,
  includeObject: 'None' | 'Metadata' | 'Object' = 'Metadata',
  release = releaseNamed(),
): Table {
  const columns = availableIn(release, kind.columns);
  const columnDefinitions: TableColumnDefinition[] = columns.map(({ name, type, format, description, priority }) => ({
    name,
    type,
    format,
    description,
    priority,
  }));
  const rows = objects.map((object): TableRow => {
    const row: TableRow = { cells: columns.map((column) => column.value(object, nowMs, objects)) };
    if (kind.extraCells) row.cells.push(...kind.extraCells(object, nowMs));
    const conditions = kind.rowConditions?.(object) ?? [];
    if (conditions.length) row.conditions = conditions;
    if (includeObject === 'Metadata') row.object = partialObjectMetadata(object);
    else if (includeObject === 'Object') row.object = object;
    return row;
  });
  return { kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata: listMeta, columnDefinitions, rows };
}

const nameDescription = 'Name of the object, unique among its kind in its namespace.';
const ageDescription = 'Time since the object was created.';

export function nameColumn<T extends KubeObject>(): Column<T> {
  return {
    name: 'Name',
    type: 'string',
    format: 'name',
    description: nameDescription,
    priority: 0,
    value: (object) => object.metadata.name,
  };
}

export function ageColumn<T extends KubeObject>(): Column<T> {
  return {
    name: 'Age',
    type: 'string',
    format: '',
    description: ageDescription,
    priority: 0,
    value: (object, nowMs) => ageOf(object.metadata.creationTimestamp, nowMs),
  };
}

/** The Created At column of a kind that has no columns of its own. */
export function createdAtColumn<T extends KubeObject>(): Column<T> {
  return {
    name: 'Created At',
    type: 'date',
    format: '',
    description: 'When the object was created.',
    priority: 0,
    value: (object) => object.metadata.creationTimestamp ?? '',
  };
}

export function textColumn<T extends KubeObject>(
  name: string,
  description: string,
  value: (object: T, nowMs: number) => Cell,
  priority = 0,
): Column<T> {
  return { name, type: 'string', format: '', description, priority, value };
}

export function integerColumn<T extends KubeObject>(
  name: string,
  description: string,
  value: (object: T) => number,
  priority = 0,
): Column<T> {
  return { name, type: 'integer', format: '', description, priority, value };
}
