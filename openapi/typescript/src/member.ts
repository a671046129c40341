import { type Call, type Connection, randomId, segment } from './connection.js';
import { hasCode } from './errors.js';
import type { FetchPosition, MemberSpec, Membership, PollRequest, PollResult } from './schemas.js';

const POLL_WAIT_MS = 20_000;
const JOIN_WAIT_MS = 3000;
const MAX_COMMIT_OFFSETS = 1000;

/** Whether the member must join again. Its name is random, so only a delayed join of its own can replace it. */
export const isFenced = (error: unknown) =>
  hasCode(
    error,
    'UNKNOWN_MEMBER_ID',
    'FENCED_MEMBER_EPOCH',
    'FENCED_INSTANCE_ID',
    'STALE_MEMBER_EPOCH',
    'REBALANCE_IN_PROGRESS',
    'GROUP_ID_NOT_FOUND',
  );

/** The requests of one member of a group, and its cursor. They must not overlap. */
export class Member {
  readonly sessionTimeoutMs: number;
  /** Whether the member has asked to join, so that it has to leave. */
  mayHaveJoined = false;
  readonly #connection: Connection;
  readonly #path: string;
  readonly #spec: MemberSpec;
  readonly #topicPaths: Map<string, string>;
  readonly #topicIds = new Map<string, string>();
  #cursor = '';

  constructor(
    connection: Connection,
    group: string,
    spec: MemberSpec & { topics: string[]; sessionTimeoutMs: number },
  ) {
    this.sessionTimeoutMs = spec.sessionTimeoutMs;
    this.#connection = connection;
    this.#path = `/groups/${segment(group)}/members/${randomId()}`;
    this.#spec = spec;
    this.#topicPaths = new Map(spec.topics.map((topic) => [topic, `/topics/${segment(topic)}`]));
  }

  /** Starts at the committed offsets. */
  async join(signal: AbortSignal): Promise<void> {
    await this.#lookUpTopics(signal);
    this.mayHaveJoined = true;
    const call = { ...this.#call(`?waitMs=${JOIN_WAIT_MS}`, this.#spec), method: 'PUT', waitMs: JOIN_WAIT_MS } as const;
    this.#cursor = (await this.#connection.repeat(call, signal)).cursor;
  }

  /** Commits the previous page, and returns the next one. */
  async poll(request: Omit<PollRequest, 'cursor'>, signal: AbortSignal): Promise<PollResult> {
    const waitMs = Math.min(POLL_WAIT_MS, Math.floor(this.sessionTimeoutMs / 4));
    const call = this.#call<PollResult>('/poll', { ...request, cursor: this.#cursor, waitMs });
    const page = await this.#connection.repeat({ ...call, waitMs }, signal);
    if (page.revoked?.length) {
      await this.#lookUpTopics(signal);
    }
    this.#cursor = page.cursor;
    return page;
  }

  /** Makes one attempt to keep the session alive, and to commit these offsets. Returns whether partitions are revoked. */
  async heartbeat(offsets: FetchPosition[]): Promise<boolean> {
    const call = offsets.length > 0 ? this.#commitOf(offsets) : this.#call('/heartbeat', { cursor: this.#cursor });
    const { cursor, revoked = [] } = await this.#connection.send(call);
    this.#cursor = cursor;
    return revoked.length > 0;
  }

  async commitOffsets(offsets: FetchPosition[], signal: AbortSignal): Promise<void> {
    for (let from = 0; from < offsets.length; from += MAX_COMMIT_OFFSETS) {
      this.#cursor = (await this.#connection.repeat(this.#commitOf(offsets.slice(from)), signal)).cursor;
    }
  }

  /** Commits the whole previous page. */
  async commitPage(signal: AbortSignal): Promise<void> {
    await this.#connection.repeat(this.#call('/commit', { cursor: this.#cursor }), signal);
  }

  async leave(signal: AbortSignal): Promise<void> {
    await this.#connection.repeat({ method: 'DELETE', path: this.#path }, signal).catch((error) => {
      if (!isFenced(error)) {
        throw error;
      }
    });
  }

  /** Fails for a missing topic, for which the group would wait without a word. */
  async #lookUpTopics(signal: AbortSignal): Promise<void> {
    for (const [topic, path] of this.#topicPaths) {
      const { id } = await this.#connection.repeat<{ id: string }>({ method: 'GET', path, expects: 'id' }, signal);
      this.#topicIds.set(topic, id);
    }
  }

  /** The ids keep these offsets from being committed for a new topic of the same name. */
  #commitOf(all: FetchPosition[]): Call<Membership> {
    const offsets = all.slice(0, MAX_COMMIT_OFFSETS).map((at) => ({ ...at, topicId: this.#topicIds.get(at.topic) }));
    return this.#call('/commit', { cursor: this.#cursor, offsets });
  }

  /** Its timeout leaves time for another attempt within the session. */
  #call<T extends Membership = Membership>(suffix: string, body: object): Call<T> {
    const timeoutMs = this.sessionTimeoutMs / 3;
    return { method: 'POST', path: this.#path + suffix, body: JSON.stringify(body), expects: 'cursor', timeoutMs };
  }
}
