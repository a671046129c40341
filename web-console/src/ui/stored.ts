import { useMemo, useSyncExternalStore } from 'react';

const watchers = new Set<() => void>();

function subscribe(changed: () => void) {
  watchers.add(changed);
  return () => watchers.delete(changed);
}

/** A preference that this browser remembers. `read` gets the stored text, or null, and must not change between renders. */
export function useStored<T>(key: string, read: (text: string | null) => T): [T, (text: string) => void] {
  const text = useSyncExternalStore(subscribe, () => localStorage.getItem(key));
  return [useMemo(() => read(text), [read, text]), (next) => store(key, next)];
}

export function store(key: string, text: string) {
  localStorage.setItem(key, text);
  for (const changed of watchers) {
    changed();
  }
}
