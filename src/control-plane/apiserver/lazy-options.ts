/** The API server loads auditing and encryption at rest only if a flag turns one of them on. */
export { createAuditor } from './audit/auditor.ts';
export { auditLog } from './audit/log.ts';
export { parseAuditPolicy } from './audit/policy.ts';
export { parseEncryption } from './encryption/configuration.ts';
