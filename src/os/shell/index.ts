/**
 * A shell that simulates bash, dash and ash, with generic programs such as grep, curl and vim. It knows nothing about Kubernetes.
 * Start with session.ts and interpreter.ts. interactive.ts is the prompt loop, and programs/declarations lists the programs.
 */
export { applet, withOptionSpec } from './applet.ts';
export { APT_OPTIONS, aptProgram, confirmChanges } from './programs/system/apt-options.ts';
export { dpkgWith } from './programs/system/dpkg.ts';
export { withStdinFile } from './stdin-file.ts';
export { prepareLaunch, runProgram, spawnChild, type Launch } from './launch.ts';
export { commandWithout, LIMITED_MIRROR_WARNING } from './programs/system/apt.ts';
export { programsOf as mirrorProgramsOf } from './programs/system/mirror.ts';
export { DEBIAN_GROUPS, DEBIAN_USERS } from './debian-accounts.ts';
export { createConfirm } from './confirm.ts';
export { OptionError, readOptions, UsageError, type GivenOptions, type OptionSpec } from './options.ts';
export { busyboxPrograms, oldNslookup } from './programs/busybox.ts';
export { type Completer } from './completion.ts';
export { linesOf, readBytes } from './input.ts';
export { COMMAND_MARKS } from './command-marks.ts';
export { runInteractive } from './interactive.ts';
export { loadGzip } from './programs/files/compression.ts';
export { GzipError, isGzip } from './gzip-format.ts';
export { isInternetHost, NO_INTERNET, pageResponse, type Outside, type Page } from './outside.ts';
export { addressesOf } from './resolve.ts';
export { DownloadError, GITHUB_FILES, provenanceOf, resolveOutside } from './resolver.ts';
export { markAsProvided, writeProvided } from './provided-files.ts';
export { repositoryArchiveUrl, repositoryOf } from './repository-url.ts';
export { expandPathname, matchesPattern } from './pattern.ts';
export { changedMode, isMode } from './programs/files/modes.ts';
export { fileErrorText } from './messages.ts';
export { quoteForShell } from './parameter.ts';
export { canonicalPath, baseName, directoryName, joinPath, resolvePath } from './paths.ts';
export { executableKey, executableText, machineExecutable, type ProgramList, type Programs } from './program.ts';
export { importZipWriter } from './lazy-zip-writer.ts';
export { download, edit, manWith, waitingEdit, yq } from './programs/lazy.ts';
export { programOf, programsOf, type GenericDeclaration, type ProgramDeclaration, type ProgramFacts } from './declaration.ts';
export { curlWith, GENERIC_PROGRAMS, genericFacts, genericPrograms, shell, wgetWith } from './programs/index.ts';
export { archiveOf, entriesOf, treeOf, TruncatedArchiveError, type ArchiveEntry } from './programs/tar.ts';
export { substituteVariables } from './programs/text/envsubst.ts';
export { createShellSession, type ShellSession } from './session.ts';
export { promptedLines, readPassword, withoutPromptMarks } from './terminal/prompts.ts';
export { applySysctlFiles } from './programs/system/sysctl-files.ts';
export { copyShellState, keepShell, type KeptShell } from './saved-state.ts';
export { withoutRepeatedNotes } from './kept-jobs.ts';
export { RESTARTABLE, RESUMED_BY_INIT, restartOnResume } from './restartable.ts';
export { RESUME_COMMAND } from './interactive.ts';
export { DEFAULT_PATH, findExecutable, isOnPath } from './program.ts';
export { reopenForWriting } from './io.ts';
