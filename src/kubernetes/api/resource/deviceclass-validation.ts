// Validates DeviceClasses.
import { path, type FieldError } from '#apimachinery';
import type { ValidationContext, Validation } from '../kind.ts';
import type { DeviceClass } from '../types.ts';
import { validateConfiguration, validateList, validateSelectors } from './device-rules.ts';

const validate = ({ spec }: DeviceClass, context: ValidationContext): FieldError[] => [
  ...validateSelectors(path('spec', 'selectors'), spec.selectors, context),
  ...validateList(path('spec', 'config'), spec.config, validateConfiguration),
];

export const deviceClassValidation: Validation<DeviceClass> = {
  validate,
  validateUpdate: (object, _old, context) => validate(object, context),
};
