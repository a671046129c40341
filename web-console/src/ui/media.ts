import { useSyncExternalStore } from 'react';

function useMedia(query: string): boolean {
  const media = matchMedia(query);
  return useSyncExternalStore(
    (changed) => {
      media.addEventListener('change', changed);
      return () => media.removeEventListener('change', changed);
    },
    () => media.matches,
  );
}

export const useNarrow = () => useMedia('(max-width: 760px)');
export const useLarge = () => useMedia('(min-width: 1240px)');
export const useReducedMotion = () => useMedia('(prefers-reduced-motion: reduce)');
export const useDark = () => useMedia('(prefers-color-scheme: dark)');
