/** The front door of shell: the shell as a program, sessions of it, and its generic programs. It knows nothing of Kubernetes. */
export { applet, readOptions, UsageError, type GivenOptions } from './applet.ts';
export { busyboxPrograms } from './programs/busybox.ts';
export { type Completer } from './completion.ts';
export { linesOf } from './input.ts';
export { runInteractive } from './interactive.ts';
export { unifiedDiff } from './diff-lines.ts';
export { isBeyondLab, NO_INTERNET } from './outside.ts';
export { quoteForShell } from './parameter.ts';
export { baseName, directoryName, joinPath, resolvePath } from './paths.ts';
export { executableKey, executableText, type Programs } from './program.ts';
export { oldNslookup } from './programs/net/busybox-nslookup.ts';
export { curlWith } from './programs/net/curl.ts';
export { wgetWith } from './programs/net/wget.ts';
export { genericPrograms } from './programs/index.ts';
export { archiveOf, entriesOf, treeOf } from './programs/tar.ts';
export { createShellSession, isIncomplete, type ShellSession } from './session.ts';
export { shell } from './shell.ts';
export { applySysctlFiles } from './programs/system/sysctl.ts';
