/** The type of one row in the table of well-known images. A row says what the real image does, and never how the lab imitates it. */

/** A directory that the server must write in before it serves. */
export interface WritablePath {
  readonly path: string;
  /** The flag or variable that overrides this path. */
  readonly setting?: string;
  /** Matches the arguments and variables that make the server use another path. The check is then skipped, as with a configuration file. */
  readonly movedBy?: RegExp;
  /** Whether the server must own the directory, because it changes the directory's mode. */
  readonly mustOwn?: boolean;
  /** The server's error message. `{path}`, `{reason}` and `{errno}` are filled in. */
  readonly error: string;
}

/**
 * A required environment variable: the server exits unless one of `anyOf` is set. A database checks this only when its data directory is
 * new.
 */
export interface RequiredVariable {
  readonly anyOf: readonly string[];
  readonly error: string;
}

/** The name of the variable that holds a user name, password or database, and its default value. */
export type LoginSetting = readonly [variable: string, byDefault?: string];

/** The services without which an application doesn't work. */
export interface RequiredServices {
  /** Matches the names of the variables that hold the services' addresses. */
  readonly variables: RegExp;
  readonly login?: {
    readonly protocol: 'mysql' | 'mongo';
    readonly user: LoginSetting;
    readonly password: LoginSetting;
    readonly database?: LoginSetting;
  };
  /**
   * Matches the URL paths that return 500 while a service is down. If unset, the application instead exits when it can't connect at
   * startup.
   */
  readonly pages?: RegExp;
  readonly error: string;
}

export interface ImageFacts {
  /** The GitHub repository with the Dockerfile and its scripts, or `unconfirmed` if the row wasn't compared with them. */
  readonly source: string;
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** Set if the entrypoint script runs its arguments as a command. A first argument that matches is passed to the server instead. */
  readonly serverArguments?: RegExp;
  /** Whether the default command is an interactive prompt, which exits when its input ends. */
  readonly isInteractive?: boolean;
  readonly workingDir?: string;
  /**
   * The image's own programs, separated by spaces. A name without a directory is on the PATH. Programs that the lab simulates may be
   * omitted.
   */
  readonly binaries?: string;
  /** The common tools that the image doesn't have, separated by spaces. */
  readonly lacks?: string;
  /** The programs that this version lacks although other versions have them, separated by spaces. This overrides `binaries`. */
  readonly foreignPrograms?: string;
  /** The variables that the Dockerfile sets. */
  readonly env?: Readonly<Record<string, string>>;
  /** The directories in which the real image has more programs than `binaries` lists. */
  readonly programDirectories?: readonly string[];
  /** The TCP ports on which the server listens, the main one first. If unset, the user's code or configuration chooses them. */
  readonly ports?: readonly number[];
  /**
   * The flags and variables that set a port, each with the default port that it replaces, or with 0 if it adds a port. `NAME_*` matches
   * all variables with that prefix.
   */
  readonly portSettings?: Readonly<Record<string, number>>;
  /** The configuration files and directories that can change the server's ports, paths and logins. */
  readonly configuration?: readonly string[];
  /** The Dockerfile's `USER`. A name refers to `account` or to a user of the system. The default is root. */
  readonly user?: number | string;
  /** The line that the image adds to /etc/passwd. */
  readonly account?: string;
  /** The directories that belong to the image's user, with their modes. */
  readonly directories?: Readonly<Record<string, number>>;
  /** The Dockerfile's `VOLUME` paths. They stay writable under a read-only root. */
  readonly volumes?: readonly string[];
  /** A flag that names a required file which the image doesn't include, and the error if that file is missing. `{path}` is filled in. */
  readonly reads?: { readonly setting: string; readonly error: string };
  readonly writes?: readonly WritablePath[];
  /** The memory that the server needs to start, below which it's OOM-killed. It's a low estimate for the default settings. */
  readonly memoryMiB: number;
  readonly requires?: readonly RequiredVariable[];
  readonly services?: RequiredServices;
  /** The exit code when a path or a variable is missing. The default is 1. */
  readonly exitCode?: number;
  /** Overrides for the tags that match a pattern. Later entries win over earlier ones. */
  readonly variants?: readonly (readonly [tag: RegExp, differs: Partial<ImageFacts>])[];
}

/** Rows by repository. Docker Hub's repositories have no registry, as in `library/nginx`. */
export type FactsTable = Readonly<Record<string, ImageFacts>>;
