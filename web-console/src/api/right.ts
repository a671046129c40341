import { needsNoLogin, useCaller } from './caller';
import { api, type Schema } from './client';
import { useApiQuery } from './query';

/** An operation on a resource. The cluster needs no name. */
export type Right = readonly [operation: Schema['AclOperation'], type: 'cluster' | 'topic' | 'group', name?: string];

/** Returns the right in words if the user of this page lacks it and the node would therefore reject the request. */
export function useMissingRight([operation, resourceType, name]: Right): string | undefined {
  const caller = useCaller();
  const question = {
    principal: `User:${caller?.name}`,
    operation,
    resourceType,
    resourceName: name ?? 'kafka-cluster',
  };
  const { data } = useApiQuery(
    ['right', question],
    (fetch) => api.POST('/api/v1/acls/check', { body: question, fetch }),
    {
      everyMs: 60_000,
      enabled: Boolean(caller) && !needsNoLogin(caller),
    },
  );
  return data && !data.allowed && data.enforced
    ? `${operation} on ${name === undefined ? 'the cluster' : `${resourceType} ${name}`}`
    : undefined;
}
