import { expect, it } from 'vitest';
import { strictErrorsOf, strictText } from '../../../../../src/control-plane/apiserver/chain/strict-errors.ts';

const unknown = (path: string): string => `unknown field "${path}"`;
const duplicate = (path: string): string => `duplicate field "${path}"`;

it.each([
  ['{"a":1,"x":1,"a":2,"y":1}', ['a'], ['y', 'x'], [unknown('x'), duplicate('a'), unknown('y')]],
  [
    '{"x":{"a":1,"a":2},"y":[{"a":1,"a":2}],"xy":1,"xy":2}',
    ['x.a', 'y[0].a', 'xy'],
    ['x', 'y'],
    [unknown('x'), unknown('y'), duplicate('xy')],
  ],
  [
    '{"a":1,"a":2,"l":[{"k":[1,"}"]},{"k":1,"k":2,"x":1}],"y":1}',
    ['a', 'l[1].k'],
    ['y', 'l[1].x'],
    [duplicate('a'), duplicate('l[1].k'), unknown('l[1].x'), unknown('y')],
  ],
])('lists the errors of a built-in kind in document order: %s', (json, duplicates, unknownPaths, errors) => {
  expect(strictErrorsOf({ value: undefined, duplicates, json }, unknownPaths.map(unknown), true)).toEqual(errors);
});

it('lists the duplicates of a custom resource first', () => {
  expect(strictErrorsOf({ value: undefined, duplicates: ['a'], json: '{"x":1,"a":1,"a":2}' }, [unknown('x')], false)).toEqual([
    duplicate('a'),
    unknown('x'),
  ]);
});

it("groups YAML's errors before the sorted unknown fields", () => {
  expect(strictText(strictErrorsOf({ value: undefined, duplicates: ['line 2: twice'] }, [unknown('y'), unknown('x')], true))).toBe(
    'strict decoding error: yaml: unmarshal errors:\n  line 2: twice, unknown field "x", unknown field "y"',
  );
});
