/** Makes a component report its version when it starts, so that the page knows the version even while no API server answers. */
import type { Program } from '#host';
import { releaseOf, type Release } from '#releases';

/** Wraps a program so that it reports its version number, such as `1.34.3`, as the telemetry fact `version`. */
export const reportingVersion =
  (program: Program, tagOf = ({ version }: Release): string => version): Program =>
  (process) => {
    process.telemetry.facts({ version: tagOf(releaseOf(process)).replace(/^v|-\d+$/g, '') });
    return program(process);
  };
