/**
 * A machine's operating system: processes, files, network and clock. It models the parts of Linux that containers need, and runs in both
 * the browser and the simulation.
 * Start with machine/process.ts for the API that programs use, then machine/machine.ts.
 */
export * from './machine/clock.ts';
export * from './crypto/crypto.ts';
export { EXTENSION_REQUEST } from './crypto/certificate-request.ts';
export { der, derBits, derInteger, derOid, oidText, readDer, TAG, type DerValue } from './crypto/der.ts';
export { derExtension, derName, readName } from './crypto/x509.ts';
export { checkPassword, md5Crypt } from './crypto/htpasswd.ts';
export * from './storage/disk.ts';
export type { OpenStore } from './storage/backed-files.ts';
export { batchText, parseStore, storeText, type StoreContents } from './storage/store-text.ts';
export * from './network/dns.ts';
export { resolvingNetwork } from './network/host-names.ts';
export * from './storage/files.ts';
export { withFileMethods } from './storage/files-view.ts';
export {
  demandOrFillSpace,
  demandSpace,
  spaceLimitError,
  diskSpace,
  FILE_SPACE_BYTES,
  PATH_LENGTH_MAX,
  reportedFreeBytes,
  withSpaceLimit,
} from './storage/file-space.ts';
export { ALL_CAPABILITIES } from './machine/capabilities.ts';
export { descriptorOfPath, USER_NAMESPACE_IDS } from './machine/process-files.ts';
export * from './machine/apparmor-policy.ts';
export { chargeExhaustion, exhaustionText } from './machine/exhaustion.ts';
export * from './storage/nfs-client.ts';
export * from './storage/nfs-protocol.ts';
export * from './storage/user-files.ts';
export * from './machine/with-flags.ts';
export * from './network/http-messages.ts';
export * from './network/http.ts';
export { HTTP_REASONS } from './network/http-reasons.ts';
export { tunnelBytes } from './network/byte-tunnel.ts';
export * from './machine/kernel.ts';
export type { Distribution } from './machine/distribution.ts';
export type { SavedNetwork } from './network/network-stack.ts';
export type { LoopbackFallback } from './network/loopback-fallback.ts';
export * from './network/multiplex.ts';
export * from './network/network.ts';
export { MACHINE_PROCESSES } from './machine/pid-namespaces.ts';
export * from './machine/process.ts';
export type { page } from '#host/contracts';
export { lazyProgram } from './machine/lazy-loading.ts';
export { withCpuCost } from './capacity/request-cost.ts';
export * from './machine/random.ts';
export { createRateLimit } from './machine/rate-limit.ts';
export * from './network/filter-table.ts';
export * from './network/routes.ts';
export * from './network/rpc.ts';
export * from './machine/streams.ts';
export * from './machine/telemetry.ts';
export type * from './machine/component-events.ts';
export * from './machine/machine-platform.ts';
export * from './machine/machine.ts';
export * from './machine/metrics.ts';
export type * from './capacity/usage.ts';
export { CPU_LIMIT_MIN_MILLIS, CPU_PERIOD_MS } from './capacity/control-group.ts';
export { MOUNTED_USAGE_FILES, SECTOR_BYTES, TICK_MS } from './capacity/usage-files.ts';
export * from './capacity/figures.ts';
export type { DiskTotals } from './storage/disk-queue.ts';
export * from './network/network-card.ts';
export * from './network/network-stack.ts';
export { algorithmOf, SIGNATURE_DIGESTS } from './crypto/signatures.ts';
export { keyPairOf } from './crypto/key-pair.ts';
export { isRsa } from './crypto/rsa.ts';
export { createCrypto, fromPem, toPem } from './crypto/pure-crypto.ts';
export { cleanPath, isWithin } from './storage/paths.ts';
export * from './machine/recorder.ts';
export * from './machine/run-queue.ts';
export { KERNEL_PARAMETERS } from './machine/kernel-parameters.ts';
export * from './snapshot/checkpoint.ts';
export { Progress, RootProgress, type Orphan, type SavedProgress } from './snapshot/progress.ts';
export { failedToResume, restartableAs, sleepOnce, startMsOf } from './machine/process-progress.ts';
export { TAB_COLUMNS } from './terminal/cursor.ts';
export * from './terminal/mode.ts';
export { createPseudoTerminal, type PseudoTerminal } from './terminal/pseudo-terminal.ts';
export { forwardInput } from './terminal/remote.ts';
export { BackgroundUsage, type Capacity } from './machine/background-usage.ts';
export { LazyBody } from './network/lazy-body.ts';
export { Cancellation } from './network/cancellation.ts';
export { exposeProcessMetrics, startTimeMetric, startTimeMs } from './machine/process-metrics.ts';
export { createVerifyCache, whyUntrusted, type VerifyCache } from './network/handshake.ts';
export { withUmask } from './storage/umask.ts';
export type { FileAsRead } from '#host/contracts';
