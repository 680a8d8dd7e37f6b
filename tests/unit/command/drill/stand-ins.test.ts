import { expect, test } from 'vitest';
import type { PodSpec } from '#api';
import { podSpecOf } from '../../../../src/command/drill/selection.ts';
import { droppedWarnings, portWarnings, startSecondsOf, withStandIns } from '../../../../src/command/drill/stand-ins.ts';
import { deployment, manifests, object, service } from './objects.ts';

const SERVICES = manifests(
  service('web', 'web', '{port: 80, targetPort: http}, {port: 81, targetPort: 9000}, {port: 53, protocol: UDP}'),
  service('db', 'db'),
);
const specOf = (document: string) => podSpecOf(withStandIns(manifests(document)[0]!, SERVICES, { ports: [], pem: '' })) as PodSpec;

test("a container opens its Services' ports, and keeps its delays, its pause and its arguments", () => {
  const container = `{image: shop, command: [serve], args: [--db=db], ports: [{name: http, containerPort: 8080}], livenessProbe: {exec: {}},
    readinessProbe: {httpGet: {path: /ready}, initialDelaySeconds: 120}, lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 60; quit"]}}}}`;
  const { containers, initContainers } = specOf(deployment('web', `initContainers: [{image: wait}], containers: [${container}]`));
  expect(containers[0]).toMatchObject({
    args: ['serve', '--db=db'],
    env: [{ name: 'STAND_IN_PORTS', value: '8080,9000,65001' }],
    livenessProbe: undefined,
    lifecycle: { preStop: { sleep: { seconds: 30 } } },
  });
  expect(containers[0]!.readinessProbe).toEqual({ tcpSocket: { port: 65_001 }, initialDelaySeconds: 120 });
  expect(initContainers![0]!.env).toEqual([]);
});

test('init containers and hooks keep their sleep, and a warning names the rest', () => {
  const document = deployment(
    'web',
    `initContainers: [{name: wait, command: [sleep, 1m]}, {name: migrate}, {name: proxy, restartPolicy: Always, command: [sleep, 1h]}],
    containers: [{name: web, lifecycle: {postStart: {exec: {command: [sh, -c, "sleep 40; warm"]}}, preStop: {httpGet: {port: 80}}}}]`,
  );
  expect(startSecondsOf(specOf(document))).toBe(100);
  expect(droppedWarnings(manifests(document)[0]!)).toEqual([
    expect.stringMatching(
      /no time for the init container `migrate`, and only 40 s for the `postStart` hook of `web`, and no time for the `preStop`/,
    ),
  ]);
});

test("a CronJob's container ends at once", () => {
  const cronJob = object('batch/v1/CronJob', 'name: a', 'spec: {jobTemplate: {spec: {template: {spec: {containers: [{image: a}]}}}}}');
  expect(specOf(cronJob).containers).toMatchObject([{ image: expect.stringContaining('stand-in'), env: [] }]);
});

test.each([
  ['[]', 0],
  ['[{containerPort: 80}]', 0],
  ['[{containerPort: 5432}]', 1],
])('with the ports %s, a Service for port 80 gets %i warnings', (ports, count) => {
  expect(portWarnings(manifests(deployment('db', `containers: [{ports: ${ports}}]`))[0]!, SERVICES)).toHaveLength(count);
});
