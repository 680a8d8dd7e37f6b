/** The admission plugin interface, and the chain that runs the mutating plugins and later the validating ones. */
import { forbidden, type StatusError, deepCopy, deepEqual } from '#apimachinery';
import type { Change } from '#releases';
import type { Core } from '../core.ts';
import type { AdmissionAttributes, AdmissionChain } from './chain.ts';
import { changesBetween } from './changes.ts';

export type { AdmissionAttributes } from './chain.ts';

/** One admission plugin. `name` is its name in --enable-admission-plugins. */
export interface AdmissionPlugin {
  readonly name: string;
  /** Whether the plugin runs unless --disable-admission-plugins names it. If false, it runs only with --enable-admission-plugins. */
  readonly isOnByDefault: boolean;
  /** The feature gate that the plugin needs. Releases without the gate accept the plugin's name, but don't run it. */
  readonly since?: Change;
  /** The plural names of the only resources that can concern the plugin. The chain doesn't call it for others. */
  readonly resources?: readonly string[];
  /** Whether the plugin also sees CONNECT requests: exec, attach, portforward and proxy. */
  readonly seesConnections?: boolean;
  /** Changes the object in place, or throws. */
  admit?(attributes: AdmissionAttributes, core: Core): Promise<void>;
  /** Throws to reject the request. */
  validate?(attributes: AdmissionAttributes, core: Core): Promise<void>;
}

/** Builds the error 'pods "x" is forbidden: …'. An object without a name is identified by its generateName. */
export function refuse({ kind, name, object }: AdmissionAttributes, detail: string): StatusError {
  const shown = name || object?.metadata.name || object?.metadata.generateName || 'Unknown';
  return forbidden({ group: kind.group, resource: kind.plural }, shown, detail);
}

/** Whether the request targets this resource itself, not one of its subresources. */
export function targetsResource(attributes: AdmissionAttributes, group: string, plural: string): boolean {
  return attributes.subresource === '' && attributes.kind.group === group && attributes.kind.plural === plural;
}

function sees({ resources, seesConnections }: AdmissionPlugin, { operation, kind }: AdmissionAttributes): boolean {
  if (resources && !resources.includes(kind.plural)) return false;
  return operation !== 'CONNECT' || seesConnections === true;
}

export function createAdmissionChain(plugins: readonly AdmissionPlugin[]): AdmissionChain<Core> {
  const mutating = plugins.filter((plugin) => plugin.admit);
  const validating = plugins.filter((plugin) => plugin.validate);
  return {
    mutating: mutating.map(({ name }) => name),
    validating: validating.map(({ name }) => name),
    async admit(attributes, core) {
      const decision = core.trace?.decision;
      let before = decision && deepCopy(attributes.object);
      for (const plugin of mutating) {
        if (!sees(plugin, attributes)) continue;
        if (decision) decision.plugin = plugin.name;
        await plugin.admit?.(attributes, core);
        if (!decision || deepEqual(before, attributes.object)) continue;
        decision.changes[plugin.name] = changesBetween(before, attributes.object);
        before = deepCopy(attributes.object);
      }
      const { isReinvocation, policyRun } = attributes;
      if (!policyRun?.needsReinvocation) return;
      // The webhooks may have run the second pass already, for their own changes.
      if (isReinvocation) policyRun.needsReinvocation = false;
      else await this.admit({ ...attributes, isReinvocation: true }, core);
    },
    async validate(attributes, core) {
      for (const plugin of validating) {
        if (!sees(plugin, attributes)) continue;
        if (core.trace) core.trace.decision.plugin = plugin.name;
        await plugin.validate?.(attributes, core);
      }
    },
  };
}
