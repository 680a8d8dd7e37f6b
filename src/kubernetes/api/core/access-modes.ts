// Validates and abbreviates the access modes of volumes and claims.
import { notSupported, required, forbiddenField, type FieldError, type FieldPath } from '#apimachinery';

const shortForms: Readonly<Record<string, string>> = Object.freeze({
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
});

export const volumeModes: readonly string[] = ['Block', 'Filesystem'];

/** Formats access modes as kubectl does, such as `RWO,RWX`, without duplicates and in a fixed order. */
export function formatAccessModes(modes: readonly string[] | undefined): string {
  return Object.keys(shortForms)
    .filter((mode) => modes?.includes(mode))
    .map((mode) => shortForms[mode])
    .join(',');
}

/** Requires at least one access mode. All must be known, and ReadWriteOncePod can't be combined with others. */
export function validateAccessModes(modes: readonly string[] | undefined, at: FieldPath, whenMissing: string): FieldError[] {
  if (!modes?.length) return [required(at, whenMissing)];
  const errors = modes
    .filter((mode) => !Object.hasOwn(shortForms, mode))
    .map((mode) => notSupported(at, mode, Object.keys(shortForms).toSorted()));
  if (modes.includes('ReadWriteOncePod') && modes.some((mode) => mode !== 'ReadWriteOncePod' && Object.hasOwn(shortForms, mode)))
    errors.push(forbiddenField(at, 'may not use ReadWriteOncePod with other access modes'));
  return errors;
}
