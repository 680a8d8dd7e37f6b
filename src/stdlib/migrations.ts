/**
 * Converts stored data to its current format. Each store has one list of migrations, oldest first. Every step runs at every read, because
 * much data records no number, and earlier builds raised a number without converting everything.
 */

/** One step in a store's list. */
export interface Migration<Data, Context = void> {
  /** The format that brought the change. */
  readonly format: number;
  /** Converts the data, and leaves converted data alone. A format has none if its number only keeps older builds from opening it. */
  readonly convert?: (data: Data, context: Context) => Data;
}

/** Returns the format that a store writes, which is that of its last migration. */
export const formatOf = (migrations: readonly { readonly format: number }[]): number => migrations.at(-1)!.format;

/** Runs the migrations in order. In an asynchronous list, the data is a promise, and each step waits for the one that it's given. */
export const migrate = <Data, Context = void>(migrations: readonly Migration<Data, Context>[], data: Data, context?: Context): Data =>
  migrations.reduce((result, { convert }) => (convert ? convert(result, context as Context) : result), data);
