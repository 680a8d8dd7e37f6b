/** Runs one admission plugin on one write. */
import { deepCopy, StatusError, type KubeObject, type Status } from '#apimachinery';
import {
  createAdmissionChain,
  type AdmissionAttributes,
  type AdmissionPlugin,
} from '../../../../../src/control-plane/apiserver/admission/plugin.ts';
import { kindNamed, labWithObjects, type LabOptions, type LabWithObjects } from '../lab/objects.ts';
import { admin } from '../lab/server.ts';

/** With only `object`, the write is a CREATE. With only `old`, it's a DELETE, and with both an UPDATE. */
export type Write = Partial<AdmissionAttributes>;

export function attributesOf({ object, old, ...rest }: Write): AdmissionAttributes {
  const { kind, metadata } = (object ?? old)!;
  return {
    operation: !object ? 'DELETE' : old ? 'UPDATE' : 'CREATE',
    kind: kindNamed(kind),
    subresource: '',
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    object: object && deepCopy(object),
    old,
    user: admin,
    dryRun: false,
    nowMs: 0,
    warnings: new Set(),
    ...rest,
  };
}

interface Outcome {
  readonly object: KubeObject | undefined;
  readonly warnings: string[];
  /** The error's message without the part up to `is forbidden: `, or undefined if the write was admitted. */
  readonly refusal?: string;
  readonly status?: Status;
  readonly lab: LabWithObjects;
}

export async function runPlugin(
  plugin: AdmissionPlugin,
  write: Write,
  stored: readonly KubeObject[] = [],
  options?: LabOptions,
): Promise<Outcome> {
  const lab = await labWithObjects(stored, options);
  const attributes = attributesOf(write);
  const chain = createAdmissionChain([plugin]);
  let failure = {};
  try {
    await chain.admit(attributes, lab.core);
    await chain.validate(attributes, lab.core);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    failure = { refusal: error.message.replace(/^.*? is forbidden: /, ''), status: error.status };
  }
  return { object: attributes.object, warnings: [...attributes.warnings], lab, ...failure };
}
