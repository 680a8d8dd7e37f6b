/**
 * The database quota. A write that would exceed it raises the NOSPACE alarm, which blocks puts and new leases until it's disarmed. Each
 * member compares only its own database, whose size depends on when it was last defragmented.
 */
import type { MemberCore } from './member-core.ts';
import { requestCost } from './mvcc/request-cost.ts';
import type { NewRequest } from './requests.ts';

type Member = Pick<MemberCore, 'settings' | 'state' | 'telemetry'> & { propose(request: NewRequest): Promise<unknown> };

export class Quota {
  /** The alarm's proposal, while it's under way. */
  #raising: Promise<void> | undefined;

  constructor(private readonly member: Member) {}

  isExceededBy(request: NewRequest): boolean {
    const cost = requestCost(request);
    return cost > 0 && this.member.state.store.size + cost >= this.member.settings.quotaBytes;
  }

  /** A committed write is applied even if it doesn't fit, because the other members apply it too. The alarm stops the next ones. */
  checkCommitted(request: NewRequest): void {
    if (this.isExceededBy(request) && !this.member.state.hasAlarm('NOSPACE')) void this.raiseAlarm();
  }

  /** Raises this member's NOSPACE alarm, unless it's already active. */
  async raiseAlarm(): Promise<void> {
    const { settings, state } = this.member;
    if (state.alarms().some(({ memberId, alarm }) => memberId === settings.memberId && alarm === 'NOSPACE')) return;
    this.#raising ??= this.#propose().finally(() => (this.#raising = undefined));
    await this.#raising;
  }

  async #propose(): Promise<void> {
    const { settings, telemetry } = this.member;
    telemetry.log('warning', 'message exceeded backend quota; raising alarm', { 'quota-size-bytes': settings.quotaBytes });
    // Let the member finish applying its current entries first.
    await Promise.resolve();
    try {
      await this.member.propose({ alarm: { action: 'ACTIVATE', memberId: settings.memberId, alarm: 'NOSPACE' } });
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      telemetry.log('warning', 'failed to raise alarm', { error: error.message });
    }
  }
}
