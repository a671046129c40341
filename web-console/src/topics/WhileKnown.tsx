import type { ReactNode } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { isStateKnown } from '../live/partitionHealth';
import { Pill } from '../ui/Pill';

/** Whether the leaders and in-sync replicas that the node reports can be believed. */
export function useIsStateKnown(): boolean {
  const { data } = useApiQuery(['nodes'], (fetch) => api.GET('/api/v1/nodes', { fetch }), { staleMs: 5_000 });
  return data === undefined || isStateKnown(data);
}

/** Shows the state of a topic or a partition only while it is known. */
export function WhileKnown({ children }: { children: ReactNode }) {
  return useIsStateKnown() ? (
    children
  ) : (
    <Pill tone="down" title="The cluster has no active controller, which alone records failures">
      Unknown
    </Pill>
  );
}
