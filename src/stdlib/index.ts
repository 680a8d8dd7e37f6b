/** The standard library: small, pure helpers that every folder may import. It imports no other folder. */
export { DAY_NAMES, MONTH_NAMES } from './calendar-names.ts';
export { HelmIgnoreError, parseHelmIgnore } from './helm-ignore.ts';
export { isUuid, toHex } from './hex.ts';
export { humanDuration, shortHumanDuration } from './age.ts';
export {
  Base64Error,
  binaryString,
  bytesOfBinaryString,
  checkBase64,
  decodeBase64,
  decodeBase64Text,
  decodeBase64Url,
  encodeBase64,
  encodeBase64Url,
} from './base64.ts';
export { byteLength, concatBytes, isSameData, tryDecodeUtf8 } from './bytes.ts';
export { diffTexts, hunksOf, unifiedDiff, type Edit, type Hunk } from './diff-lines.ts';
export { formatDuration, parseDuration, parseTimeSpan, tryParseDuration } from './duration.ts';
export { commandHelp, flagList, usageLine, type FlagHelp } from './command-help.ts';
export { commandTree, dispatch, takesValue, unknownCommand, type Dispatched, type ListedCommand } from './subcommands.ts';
export { durationInWords, humanSize } from './docker-units.ts';
export { editDistance } from './edit-distance.ts';
export { errorMessage, ignoreFailure, invariant, isError } from './errors.ts';
export type { FlagType } from './flag-values.ts';
export {
  declareFlags,
  FlagError,
  limitsHelp,
  parseFlags,
  withDashes,
  type FlagNames,
  type FlagOptions,
  type Flags,
  type FlagSpec,
} from './flags.ts';
export { fnv1a } from './fnv.ts';
export { compileGlob, type Glob } from './glob.ts';
export {
  canonicalIp,
  cidrContains,
  ipv4Range,
  ipv4ToNumber,
  netmaskLength,
  isCidr,
  isDottedQuad,
  isIpv4Cidr,
  isIpv4,
  isIpv6,
  isStrictSubnet,
  networkAddress,
  numberToIpv4,
} from './ip.ts';
export { loadRegexps } from './load-regexps.ts';
export { memoize } from './memoize.ts';
export { formatOf, migrate, type Migration } from './migrations.ts';
export { PatternError, type PatternMistake } from './pattern-error.ts';
export type { Dialect, Match, Pattern, PatternOptions, Regexps } from './patterns.ts';
export { int64Of, type Int64 } from './int64.ts';
export { decodeMarked, encodeMarked, type TextFormat } from './marked-text.ts';
export { NESTING_MAX } from './nesting.ts';
export { isObject, without, withoutNulls } from './objects.ts';
export { decodePercent, encodePercent, hasStrayPercent } from './percent.ts';
export { baseName, compilePathPattern, directoryName, matchesPathOrParent } from './paths.ts';
export { quoteGo, quoteShell } from './quote.ts';
export { STARVED_SHARE } from './starvation.ts';
export { bytesOf, createStreamDecoder, hasRawBytes, textOf, withoutByteOrderMark } from './raw-text.ts';
export { alignTabs, formatTable, type TabLayout } from './tabwriter.ts';
export { readToml, type TomlTable, type TomlValue } from './toml.ts';
export { parseGoBool, parseGoDecimal, StrconvError } from './strconv.ts';
export { characterWidth, textWidth, truncateToWidth } from './text-width.ts';
export { timeZoneNamed, type TimeZone } from './time-zones.ts';
export { dateAndTime, fileNameTime, gnuFullTime, goLogTime, isoNanoseconds, isoSeconds, timeOfDay } from './timestamps.ts';
export { hostOfUrl, splitUrl, type UrlParts } from './url.ts';
export { sendNumbered, serveNumbered } from './numbered-calls.ts';
