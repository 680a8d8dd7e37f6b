import { expect, it } from 'vitest';
import { startLab } from './lab/server.ts';

const [DUMP, NOT_FOUND] = ['/debug/api_priority_and_fairness/dump_queues', /^404 page not found\n$/];

it.each([
  ['/livez/ping', {}, /^ok$/],
  ['/metrics', {}, /apiserver_flowcontrol_nominal_limit_seats[^]*kubernetes_feature_enabled/],
  ['/metrics/slis', {}, /^# HELP kubernetes_healthcheck /],
  ['/flagz', { flagz: 'flags' }, /^flags$/],
  ['/flagz', {}, NOT_FOUND],
  ['/other', { flagz: 'flags' }, NOT_FOUND],
  [DUMP, {}, /^PriorityLevelName/],
  [DUMP, { hasPriorityAndFairness: false }, NOT_FOUND],
  ['/apis/apps/v2/deployments', {}, NOT_FOUND],
  ['/apis/apps/v1/things', {}, /the server could not find the requested resource/],
  ['/.well-known/openid-configuration', { externalHost: 'api' }, /"jwks_uri":"https:\/\/api:6443\/openid\/v1\/jwks"/],
])('serves %s with the settings %j', async (path, config, expected) => {
  expect((await (await startLab({ started: false, config })).ask({ path })).text).toMatch(expected);
});
