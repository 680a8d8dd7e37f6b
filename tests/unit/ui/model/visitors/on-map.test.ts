import { expect, it } from 'vitest';
import type { PodObject } from '../../../../../src/diagnoses/objects.ts';
import { servingOf, visitorsHeadline, visitRate, worstVisit } from '../../../../../src/ui/model/visitors/on-map.ts';
import { SHOP } from '../../../../../src/ui/model/visitors/targets.ts';
import { periods, type Run } from './periods.ts';

const visitOf = (name: string, run: Run) => ({ target: { ...SHOP, name }, periods: periods(run), backends: [] });

it.each<[Run, Run[0], boolean, string | undefined]>([
  [['ok', 9], 'ok', false, undefined],
  [['ok', 9], 'failing', false, '`shop` is serving visitors, but you can’t change anything'],
  [['partial', 9], 'ok', false, 'Some visits to `web` are failing'],
  [['failing', 9], 'failing', false, '`web` isn’t serving visitors, and you can’t change anything'],
  [['failing', 9, 'blocked by a NetworkPolicy'], 'ok', false, 'A NetworkPolicy is blocking visitors to `web`'],
  [['failing', 9, 'blocked by a NetworkPolicy'], 'ok', true, '`web` isn’t serving visitors'],
])('words visits %j and changes %s (hiding the cause: %s)', (run, changes, hidesCause, headline) => {
  const record = { visits: [visitOf('shop', ['ok', 9]), visitOf('web', run)], changes: periods([changes, 9]), marks: [] };
  expect(visitorsHeadline(record, 9_000, hidesCause)).toBe(headline);
});

it('adds up the rates of all targets', () => {
  expect(visitRate([visitOf('shop', ['ok', 9]), visitOf('web', ['failing', 9])], 9_000)).toBe(8);
});

it.each([
  ['10.0.0.1', 'Running', 'serving'],
  ['10.0.0.2', 'Running', 'failing'],
  ['10.0.0.3', 'Running', undefined],
  ['10.0.0.1', 'Succeeded', undefined],
])('marks the pod at %s in the phase %s as %s', (podIP, phase, serving) => {
  const backends = [
    { address: '10.0.0.1', served: 3, failed: 0 },
    { address: '10.0.0.2', served: 2, failed: 1 },
  ];
  const pod = { metadata: { name: 'shop' }, spec: { containers: [] }, status: { podIP, phase } } as unknown as PodObject;
  expect(servingOf([{ target: SHOP, periods: [], backends }], [pod], true)).toBe(serving);
  expect(servingOf([{ target: SHOP, periods: [], backends }], [pod], false)).toBe(serving === 'failing' ? serving : undefined);
});

it('stops calling a pod failing as soon as the headline does', () => {
  const backends = [{ address: '10.0.0.2', served: 2, failed: 1 }];
  const pod = {
    metadata: { name: 'shop' },
    spec: { containers: [] },
    status: { podIP: '10.0.0.2', phase: 'Running' },
  } as unknown as PodObject;
  const after = (...runs: Run[]) => servingOf([{ target: SHOP, periods: periods(...runs), backends }], [pod], true);
  expect(after(['ok', 10], ['failing', 2])).toBe('failing');
  expect(after(['failing', 10], ['ok', 1])).toBe('serving');
});

it.each([
  ['ok ok', 'ok failing', 'second'],
  ['failing ok', 'ok partial', 'second'],
  ['ok partial', 'ok failing', 'second'],
  ['ok failing', 'failing partial', 'first'],
  ['ok ok', 'failing ok', 'first'],
])('of targets that were "%s" and "%s", the map draws the %s, by how they do now', (first, second, worst) => {
  const visits = Object.entries({ first, second }).map(([name, states]) => ({
    target: { ...SHOP, name },
    periods: periods(...states.split(' ').map((state): Run => [state as Run[0], 30])),
    backends: [],
  }));
  expect(worstVisit(visits)?.target.name).toBe(worst);
});

it('reports the present, and names a target outside the default namespace with its namespace', () => {
  const headlineAfter = (...runs: Run[]) => {
    const visit = { target: { ...SHOP, namespace: 'dev' }, periods: periods(...runs), backends: [] };
    return visitorsHeadline({ visits: [visit], changes: periods(['failing', 30], ['ok', 30]), marks: [] }, 60_000, false);
  };
  expect(headlineAfter(['ok', 30], ['failing', 30])).toBe('`dev/shop` isn’t serving visitors');
  expect(headlineAfter(['failing', 30], ['ok', 30])).toBeUndefined();
});

it('counts no rate for a target whose visits have stopped', () => {
  expect(visitRate([visitOf('shop', ['ok', 60]), visitOf('web', ['ok', 9])], 60_000)).toBe(4);
});
