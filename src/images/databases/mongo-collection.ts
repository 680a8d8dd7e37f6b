/** A MongoDB collection: filtering, sorting, and the methods that read and change it. Indexes and aggregation aren't simulated. */
import { DatabaseError, unsupported } from './wire.ts';

/** A value in a document. An ObjectId is stored as `{ $oid }`, and a date as `{ $date }`. */
export type Json = string | number | boolean | null | Json[] | Document;
export interface Document {
  [field: string]: Json;
}

export const MONGO_SUPPORTED =
  'show dbs, show collections, use, db.createUser, ping and hello; of a collection insertOne, insertMany, find with sort, skip and limit, findOne, countDocuments, updateOne and updateMany with $set and $inc, deleteOne, deleteMany and drop; and no other JavaScript';

/** Returns the value if it's a document, and otherwise an empty document. */
export const fieldsOf = (value: Json | undefined): Document => (typeof value === 'object' && value && !Array.isArray(value) ? value : {});

/** Returns the value at a dotted path, or null if it's missing. */
export const valueAt = (document: Json | undefined, path: string): Json =>
  path
    .split('.')
    .reduce<Json>((value, name) => (value && Object.hasOwn(value as object, name) ? (value as Document)[name]! : null), document ?? null);

function compare(a: Json, b: Json): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const [x = '', y = ''] = [a, b].map((value) => (value === null ? '' : typeof value === 'string' ? `s${value}` : JSON.stringify(value)));
  return x < y ? -1 : x > y ? 1 : 0;
}

/** Returns a value's type. Comparisons only apply within one type, so a missing field doesn't count as earlier than a date. */
const kindOf = (value: Json): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : (['$date', '$oid'].find((tag) => tag in fieldsOf(value)) ?? typeof value);

function holds(value: Json, operator: string, wanted: Json): boolean {
  if (operator === '$eq') return [value, ...(Array.isArray(value) ? value : [])].some((each) => compare(each, wanted) === 0);
  if (operator === '$ne') return !holds(value, '$eq', wanted);
  if (operator === '$in' && Array.isArray(wanted)) return wanted.some((each) => holds(value, '$eq', each));
  if (!/^\$[gl]te?$/.test(operator)) throw unsupported(operator, '$eq, $ne, $in, $gt, $gte, $lt, $lte, $and and $or');
  const order = compare(value, wanted);
  return kindOf(value) === kindOf(wanted) && operator.includes(order < 0 ? 'l' : order > 0 ? 'g' : 'e');
}

const matches = (document: Document, filter: Json | undefined): boolean =>
  Object.entries(fieldsOf(filter)).every(([path, wanted]) => {
    if (Array.isArray(wanted) && ['$or', '$and'].includes(path) && (wanted.length === 0 || wanted.some((each) => each !== fieldsOf(each))))
      throw new DatabaseError('server', `${path} must be a nonempty array of objects`);
    if (Array.isArray(wanted) && path === '$or') return wanted.some((each) => matches(document, each));
    if (Array.isArray(wanted) && path === '$and') return wanted.every((each) => matches(document, each));
    if (path.startsWith('$')) throw unsupported(path, '$and and $or');
    const tests = Object.entries(fieldsOf(wanted)).filter(([name]) => /^\$(?!oid|date)/.test(name));
    const stray = tests.length ? Object.keys(fieldsOf(wanted)).find((name) => !name.startsWith('$')) : undefined;
    if (stray !== undefined) throw new DatabaseError('server', `unknown operator: ${stray}`);
    const value = valueAt(document, path);
    return tests.length ? tests.every(([operator, operand]) => holds(value, operator, operand)) : holds(value, '$eq', wanted);
  });

/** Sorts documents by a MongoDB sort specification, `{ field: 1 | -1 }`. */
export const sorted = (documents: readonly Json[], order: Json | undefined): Json[] =>
  [...documents].sort((a, b) =>
    Object.entries(fieldsOf(order)).reduce((found, [path, sign]) => found || Number(sign) * compare(valueAt(a, path), valueAt(b, path)), 0),
  );

/** Applies a MongoDB projection to a document. */
export function projected(document: Json, projection: Json | undefined): Document {
  const isChoosing = Object.values(fieldsOf(projection)).some(Boolean);
  return Object.fromEntries(
    Object.entries(fieldsOf(document)).filter(([name]) => valueAt(projection, name) ?? (name === '_id' || !isChoosing)),
  );
}

const withValue = (document: Json, [name = '', ...rest]: string[], value: Json): Document => ({
  ...fieldsOf(document),
  [name]: rest.length ? withValue(valueAt(document, name), rest, value) : value,
});

function updated(document: Document, change: Json | undefined): Document {
  for (const [operator, fields] of Object.entries(fieldsOf(change))) {
    if (operator !== '$set' && operator !== '$inc') throw unsupported(operator, '$set and $inc');
    for (const [path, value] of Object.entries(fieldsOf(fields))) {
      const before = valueAt(document, path) ?? 0;
      if (operator === '$inc' && (typeof before !== 'number' || typeof value !== 'number'))
        throw new DatabaseError('server', 'Cannot apply $inc to a value of non-numeric type');
      document = withValue(document, path.split('.'), operator === '$set' ? value : Number(before) + Number(value));
    }
  }
  return document;
}

/** Calls a method of a collection, whose documents it may change. */
export function callCollection(
  collection: { readonly name: string; documents: Document[] },
  method: string,
  [first, second, options]: readonly Json[],
  newId: () => Json,
): Json {
  const { documents } = collection;
  if (/^insert(One|Many)?$/.test(method)) {
    const ids = (Array.isArray(first) ? first : [first]).map((given) => {
      if (given !== fieldsOf(given)) throw new DatabaseError('server', 'a document to insert must be an object');
      const id = valueAt(given, '_id');
      if (id !== null && documents.some((each) => matches(each, { _id: id })))
        throw new DatabaseError(
          'server',
          `E11000 duplicate key error collection: ${collection.name} index: _id_ dup key: { _id: ${JSON.stringify(id)} }`,
        );
      const document = { _id: id ?? newId(), ...fieldsOf(given) };
      documents.push(document);
      return document._id;
    });
    return method === 'insertOne'
      ? { acknowledged: true, insertedId: ids[0] ?? null }
      : { acknowledged: true, insertedIds: Object.fromEntries(ids.entries()) };
  }
  const found = documents.filter((each) => matches(each, first)).slice(0, method.endsWith('One') ? 1 : undefined);
  if (method === 'find') return found;
  if (method === 'findOne') return found[0] ? projected(found[0], second) : null;
  if (method === 'count' || method === 'countDocuments') return found.length;
  if (!/^(delete|update)(One|Many)$/.test(method) || options)
    throw unsupported(options ? JSON.stringify(options) : method, MONGO_SUPPORTED);
  if (first !== fieldsOf(first)) throw new DatabaseError('server', `${method} needs a filter; {} matches all`);
  const chosen = new Set(found);
  if (method.startsWith('delete')) {
    const isHarmless =
      second === fieldsOf(second) && Object.keys(second).every((name) => ['writeConcern', 'w', 'comment', 'hint'].includes(name));
    if (second !== undefined && !isHarmless) throw unsupported(JSON.stringify(second), 'writeConcern, comment and hint');
    collection.documents = documents.filter((each) => !chosen.has(each));
    return { acknowledged: true, deletedCount: found.length };
  }
  collection.documents = documents.map((each) => (chosen.has(each) ? updated(each, second) : each));
  const modifiedCount = documents.filter((each, at) => compare(each, collection.documents[at]!)).length;
  return { acknowledged: true, insertedId: null, matchedCount: found.length, modifiedCount, upsertedCount: 0 };
}
