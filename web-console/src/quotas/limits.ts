import type { Schema } from '../api/client';

export type Quota = Schema['Quota'];

/** The limits of users and client ids, and that of addresses. */
export const limits = [
  ['producer_byte_rate', 'Produce, per second', 'bytes'],
  ['consumer_byte_rate', 'Consume, per second', 'bytes'],
  ['request_percentage', 'Request time, in percent of a thread'],
  ['controller_mutation_rate', 'Partitions created or deleted, per second'],
  ['connection_creation_rate', 'Connections, per second'],
] as const;

export type Limit = (typeof limits)[number][0];

export function clientsOf({ user, clientId, ip }: Omit<Quota, 'limits'>): string {
  const named = (kind: string, name?: string) => name && (name === '*' ? `each ${kind}` : `${kind} ${name}`);
  return [named('user', user), named('client id', clientId), named('address', ip)].filter(Boolean).join(', ');
}
