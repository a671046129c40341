import { useQuery } from '@tanstack/react-query';
import { api, run, type Schema } from './client';

/** The node that serves this page, and all nodes. */
export interface ServingNode {
  self: number;
  nodes: Schema['Node'][];
}

/** Keeps the last data if the node stops responding. */
export function useServingNode(): ServingNode | undefined {
  return useQuery({
    queryKey: ['self'],
    refetchInterval: 10_000,
    gcTime: Number.POSITIVE_INFINITY,
    queryFn: async () => {
      const [raft, nodes] = await Promise.all([
        run((fetch) => api.GET('/api/v1/raft', { fetch })),
        run((fetch) => api.GET('/api/v1/nodes', { fetch })),
      ]);
      return { self: raft.node, nodes: nodes.items };
    },
  }).data;
}
