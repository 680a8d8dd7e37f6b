/** Health checks, up/down tracking and round robin, shared by the load balancers. */
export { checkHttp, checkPort, createCheckClient, describeCheck, hasPassed, type CheckResult } from './checks.ts';
export { backendFacts, CHECK_DEFAULTS, pickRoundRobin, recordCheck, startingHealth, type Backend } from './health.ts';
