/**
 * The protocol by which a command asks the lab for an external file. Machines never fetch anything themselves. The workstation's shells get
 * an uplink to the lab, their children inherit it, and ssh forwards it, so a pod never has one.
 *
 * Only the learner may cause a request to another host. The page marks the keys that the learner types, and a job counts as typed if its
 * whole command line and all its input were marked. `.bashrc`, `PROMPT_COMMAND` and a host page's command, even one that is recalled from
 * the history, never count. A typed line can still call someone else's alias or script, so only a URL that the line itself names can give or
 * use a stored permission.
 */

/** A line as it was entered at a prompt, before any alias or variable is expanded. The ID tells two runs of it apart. */
export interface CommandLine {
  readonly id: string;
  readonly text: string;
}

/** A file that was neither supplied nor built in, or of which the lab has only a saved copy. */
export interface MissingFile {
  /** The URL that a browser would fetch, without credentials, query or fragment. */
  readonly url: string;
  /** The learner typed the command. It didn't come from a link, a lesson, the bridge or an embedding page. */
  readonly isTyped: boolean;
  /** The line itself names the file, or its folder and all of the program's arguments. Otherwise the URL may come from an alias or a script that anyone wrote. */
  readonly isNamed: boolean;
  /** All requests of one command line share it. */
  readonly lineId: string | undefined;
  /** The command is trying several names, so this one may well not exist. */
  readonly isGuess: boolean;
  /**
   * Set if there is a saved copy to fall back to. `unwanted` means that the command is meant to refresh it, so the learner may be asked.
   */
  readonly savedCopy?: 'acceptable' | 'unwanted';
}

/** `error` is a clause that the command prints, and `status` is set if the host has responded. With `isSaved`, the host may have a newer file. */
export type Result =
  | {
      readonly bytes: Uint8Array;
      readonly isSaved?: true;
      /** For a course's repository, `git clone` may add its files to this existing folder. */
      readonly joinableFolder?: string;
    }
  | { readonly error: string; readonly status?: number };

/** `supplied` looks among the files that the lab was given. Only `missing` can lead to a dialog and to another host. */
export type Request = { readonly kind: 'supplied'; readonly url: string } | ({ readonly kind: 'missing' } & MissingFile);

/** Resolves to undefined if the lab has no such file, or no page to ask. It never rejects, and `signal` withdraws the request. */
export type Uplink = (request: Request, signal?: AbortSignal) => Promise<Result | undefined>;

/** An uplink as it crosses threads and ssh, where a signal can't go. A call without a request withdraws the one with that ID. */
export type NumberedUplink = (id: number, request?: Request) => Promise<Result | undefined>;
