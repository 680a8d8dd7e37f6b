/** Sprig's `semver` and `semverCompare`. */
import { fail, goFunction, newMap, typed, typeName, typeOf, type GoFunction, type GoFunctions } from '#stdlib/template';
import { compareVersions, constraintProblem, formatVersion, parseVersion, satisfies, type Version } from '../semver.ts';

const VERSION = '*semver.Version';

const versionOf = (text: string): Version => parseVersion(text) ?? fail('invalid semantic version');

function versionValue(version: Version): unknown {
  const text = formatVersion(version);
  const getter = (value: unknown): GoFunction => goFunction([], () => value);
  const comparing = (result: (order: number) => unknown): GoFunction =>
    goFunction(['any'], (other) =>
      typeName(other) === VERSION
        ? result(compareVersions(version, versionOf(typeOf(other)!.text!)))
        : fail(`wrong type for value; expected ${VERSION}; got ${typeName(other)}`),
    );
  const next = (major: number, minor: number, patch: number): GoFunction =>
    goFunction([], () => versionValue(versionOf(`${version.original.startsWith('v') ? 'v' : ''}${major}.${minor}.${patch}`)));
  const { major, minor, patch, prerelease } = version;
  const methods: GoFunctions = {
    Major: getter(major),
    Minor: getter(minor),
    Patch: getter(patch),
    Prerelease: getter(prerelease),
    Metadata: getter(version.metadata),
    Original: getter(version.original),
    String: getter(text),
    Compare: comparing(BigInt),
    Equal: comparing((order) => order === 0),
    LessThan: comparing((order) => order < 0),
    LessThanEqual: comparing((order) => order <= 0),
    GreaterThan: comparing((order) => order > 0),
    GreaterThanEqual: comparing((order) => order >= 0),
    IncMajor: next(major + 1, 0, 0),
    IncMinor: next(major, minor + 1, 0),
    IncPatch: next(major, minor, prerelease === '' ? patch + 1 : patch),
  };
  return typed(newMap(), { name: VERSION, kind: 'ptr', text, json: text, methods });
}

export const VERSION_FUNCTIONS: GoFunctions = {
  semver: goFunction(['string'], (text) => versionValue(versionOf(text))),
  semverCompare: goFunction(['string', 'string'], (constraint, text) => {
    const problem = constraintProblem(constraint);
    return problem === undefined ? satisfies(versionOf(text), constraint) : fail(problem);
  }),
};
