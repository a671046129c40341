import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type Call, run } from './client';

/** Long enough to restart a node on a slow machine. */
const TIMEOUT_MS = 90_000;

/** Sends a change and then refetches all queries on the screen. */
export function useApiMutation<T>(done?: (response: T) => void) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (call: Call<T>) => run(call, TIMEOUT_MS),
    onSuccess: (response) => {
      void queries.invalidateQueries();
      done?.(response);
    },
  });
}
