/** The table of events at the end of a description. */
import { ageOf, maybeParseTime, type KubeObject } from '#apimachinery';
import type { DescriptionContext } from './description.ts';
import { header, row, table, type Outline } from './outline.ts';

/** The Event fields that `kubectl describe` uses. */
export interface DescribedEvent extends KubeObject {
  type?: string;
  reason?: string;
  message?: string;
  count?: number;
  firstTimestamp?: string | null;
  lastTimestamp?: string | null;
  eventTime?: string | null;
  series?: { count?: number; lastObservedTime?: string } | null;
  source?: { component?: string };
  reportingComponent?: string;
  involvedObject?: { fieldPath?: string };
}

function ageText({ series, count, firstTimestamp, lastTimestamp, eventTime }: DescribedEvent, nowMs: number): string {
  const [first, last] = [firstTimestamp, series?.lastObservedTime ?? lastTimestamp].map((time) =>
    ageOf(time ?? eventTime ?? undefined, nowMs),
  );
  const times = series?.count ?? count ?? 1;
  return times > 1 ? `${last} (x${times} over ${first})` : first!;
}

export function describeEvents(events: readonly DescribedEvent[], { session, nowMs }: DescriptionContext): Outline {
  // Like kubectl, sort by lastTimestamp only. Events from the newer API, such as the scheduler's, have none and come first.
  const order = ({ lastTimestamp }: DescribedEvent): number => maybeParseTime(lastTimestamp ?? undefined) ?? 0;
  const rows = [...events]
    .sort((a, b) => order(a) - order(b))
    .map((event) => {
      const subject = session.release.has('describeEventFieldPath') && event.involvedObject?.fieldPath;
      const message = `${subject ? `${subject}: ` : ''}${event.message?.trim() ?? ''}`;
      return row(event.type, event.reason, ageText(event, nowMs), event.source?.component || event.reportingComponent, message);
    });
  return { Events: table(header(['Type', 'Reason', 'Age', 'From', 'Message'], { Age: 4 }), rows) || '<none>' };
}
