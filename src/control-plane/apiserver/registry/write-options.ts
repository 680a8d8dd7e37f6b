/** Parses and validates the query of a write (meta/v1 CreateOptions, UpdateOptions, PatchOptions), with Kubernetes' error messages. */
import { invalid, notSupported } from '#apimachinery';
import { header } from '#host';
import type { Exchange } from '../core.ts';
import { dryRunErrors, refuseOptions } from './options.ts';
import type { WriteContext } from './write-context.ts';

export interface WriteOptions {
  readonly dryRun: boolean;
  readonly fieldValidation: 'Strict' | 'Warn' | 'Ignore';
  /** The `fieldManager` parameter. It defaults to the User-Agent up to its first slash, such as `kubectl`. */
  readonly manager: string;
}

/** The longest field manager name in bytes, as in Kubernetes. */
const MANAGER_LENGTH_MAX = 128;

function managerOf(exchange: Exchange): string {
  const given = exchange.info.query.get('fieldManager');
  if (given) return given;
  const agent = (header(exchange.headers, 'user-agent') ?? '').split('/')[0] ?? '';
  return agent.replace(/[^\x20-\x7e]/g, '').slice(0, MANAGER_LENGTH_MAX) || 'unknown';
}

type OptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions';

/** Reads dryRun, fieldValidation and fieldManager. Throws a 422 that names `optionsKind`. */
export function readWriteOptions(exchange: Exchange, optionsKind: OptionsKind): WriteOptions {
  const { query } = exchange.info;
  const dryRun = query.getAll('dryRun');
  const errors = dryRunErrors(dryRun);
  const manager = query.get('fieldManager') ?? '';
  if (manager.length > MANAGER_LENGTH_MAX)
    errors.push({
      reason: 'FieldValueTooLong',
      field: 'fieldManager',
      message: `Too long: may not be more than ${MANAGER_LENGTH_MAX} bytes`,
    });
  if (/[^\x20-\x7e]/.test(manager)) errors.push(invalid('fieldManager', manager, 'should only contain printable characters'));
  const fieldValidation = query.get('fieldValidation') ?? '';
  const supported = ['', 'Ignore', 'Strict', 'Warn'];
  if (!supported.includes(fieldValidation)) errors.push(notSupported('fieldValidation', fieldValidation, supported));
  refuseOptions(optionsKind, errors, exchange.release);
  return {
    dryRun: dryRun.length > 0,
    fieldValidation: (fieldValidation || 'Warn') as WriteOptions['fieldValidation'],
    manager: managerOf(exchange),
  };
}

/** Returns the context of a client's write. Throws 422 for invalid options. */
export function readWriteContext(exchange: Exchange, optionsKind: OptionsKind): WriteContext & WriteOptions {
  const { info, user, nowMs, warnings } = exchange;
  const { query } = info;
  const { dryRun, fieldValidation, manager } = readWriteOptions(exchange, optionsKind);
  const options = { fieldManager: query.get('fieldManager') || undefined, fieldValidation: query.get('fieldValidation') || undefined };
  return { user, manager, dryRun, nowMs, warnings, fieldValidation, options };
}
