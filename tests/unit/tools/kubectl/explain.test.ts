import { describe, expect, it } from 'vitest';
import { Explainer } from '../../../../src/tools/kubectl/explain.ts';

describe('explain', () => {
  const thing = { $ref: '#/components/schemas/a.b.Thing' };
  const explainer = new Explainer({
    'a.b.Thing': {
      type: 'object',
      description: 'A thing of things.',
      required: ['name'],
      properties: {
        name: { type: 'string', description: `A name ${'word '.repeat(14)}end.` },
        more: { type: 'array', items: thing },
        tags: { type: 'object', additionalProperties: { type: 'string' }, description: 'Tags.' },
        mode: {
          type: 'string',
          enum: ['B', 'A'],
          description: 'See https://example.test/a-very-long-address-that-does-not-fit-into-one-line-of-text/at-all',
        },
      },
    },
  });

  it('lists the fields of a type, wrapped at 80 columns, with required marks and enumerations', () => {
    expect(explainer.explain({ allOf: [thing], description: 'Own words.' }, 'spec', false)).toBe(
      `FIELD: spec <Thing>\n\n\nDESCRIPTION:\n    Own words.\n    A thing of things.\n    \nFIELDS:\n  mode\t<string>\n  enum: A, B\n    See\n    https://example.test/a-very-long-address-that-does-not-fit-into-one-line-of-text/at-all\n\n  more\t<[]Thing>\n    <no description>\n\n  name\t<string> -required-\n    A name ${'word '.repeat(13)}word\n    end.\n\n  tags\t<map[string]string>\n    Tags.\n\n\n`,
    );
  });

  it('does not open a type inside itself again', () => {
    expect(explainer.explain(thing, '', true)).toBe(
      'DESCRIPTION:\n    A thing of things.\n    \nFIELDS:\n  mode\t<string>\n  enum: A, B\n  more\t<[]Thing>\n  name\t<string> -required-\n  tags\t<map[string]string>\n\n',
    );
  });
});
