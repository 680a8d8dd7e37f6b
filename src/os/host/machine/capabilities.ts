/** The capabilities of Linux, in the order of their bits (capability.h). */

/** All capability names, without the `CAP_` prefix. */
export const ALL_CAPABILITIES: readonly string[] =
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'.split(
    ' ',
  );

/** Formats a capability set as the kernel's hexadecimal mask. */
export function capabilityMask(names: readonly string[]): string {
  let mask = 0n;
  for (const name of names) if (ALL_CAPABILITIES.includes(name)) mask |= 1n << BigInt(ALL_CAPABILITIES.indexOf(name));
  return mask.toString(16).padStart(16, '0');
}
