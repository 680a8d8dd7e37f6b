/** What the lab knows of one piece of software, for the stand-in that runs in its place. */
import type { Process } from '#host';
import type { Executables, ImageFile } from '../image.ts';

/** A database, a queue or a cache, as one publisher packs it. */
export interface Software {
  readonly name: string;
  /** Where it usually listens. Its settings can move a port: after `start`, the process's sockets tell. */
  readonly ports: readonly number[];
  /** Names (without directory) by which a manifest starts the server. */
  readonly commands: readonly string[];
  /**
   * Checks its demands, writes its first lines and listens; `process.argv` holds the server's flags, and unknown ones are passed over.
   * A number ends the container. With undefined it serves for as long as the process lives.
   */
  start(process: Process): Promise<number | undefined>;
  /** Its clients and the programs of its probes, by absolute path. */
  tools(): Executables;
  readonly files?: Readonly<Record<string, ImageFile>>;
  readonly env?: Readonly<Record<string, string>>;
}
