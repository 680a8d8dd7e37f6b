/** Type checks for parsed JSON and YAML. */

/** Whether a value is an object in JSON's sense: not null, an array or a primitive. It doesn't check the prototype. */
export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
