// Validates VolumeAttachments.
import { forbiddenField, immutableFieldMessage, invalid, isDns1123Subdomain, path, required, type FieldError } from '#apimachinery';
import { validateDriverName } from '../core/shared-volume-sources.ts';
import { validateInlineVolume } from '../core/persistentvolume-validation.ts';
import { validateFormat, validateRequired } from '../field-rules.ts';
import type { VolumeAttachment } from '../types.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { Validation } from '../kind.ts';

const spec = path('spec');

function validateSpec({ attacher, nodeName, source }: VolumeAttachment['spec']): FieldError[] {
  const errors = validateRequired(spec.child('attacher'), attacher);
  const { persistentVolumeName: name, inlineVolumeSpec: inline } = source;
  const detail = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
  if (name === undefined && !inline) errors.push(required(spec.child('source'), detail));
  else if (name !== undefined && inline) errors.push(forbiddenField(spec.child('source'), detail));
  else if (name === '') errors.push(required(spec.child('source', 'persistentVolumeName'), 'must specify non empty persistentVolumeName'));
  else if (inline) errors.push(...validateInlineVolume(inline, spec.child('source', 'inlineVolumeSpec')));
  return [...errors, ...validateFormat(spec.child('nodeName'), nodeName, isDns1123Subdomain)];
}

function validate(object: VolumeAttachment): FieldError[] {
  return [
    ...validateSpec(object.spec),
    ...validateDriverName(spec.child('attacher'), object.spec.attacher),
    ...validateFormat(spec.child('source', 'persistentVolumeName'), object.spec.source.persistentVolumeName, isDns1123Subdomain),
  ];
}

export const attachmentValidation: Validation<VolumeAttachment> = {
  validate,
  validateUpdate: (object, old) => [
    ...validateSpec(object.spec),
    ...(equalAs('storage.v1.VolumeAttachmentSpec', object.spec, old.spec) ? [] : [invalid(spec, object.spec, immutableFieldMessage)]),
  ],
};
