import { createContext, useContext } from 'react';
import { splitAtMatches } from './matches';

/** The text that the user searches for. */
export const Sought = createContext<string | undefined>(undefined);

export function Highlighted({ text }: { text: string }) {
  return splitAtMatches(text, useContext(Sought)).map((part, at) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no other identity
    at % 2 === 1 ? <mark key={at}>{part}</mark> : part,
  );
}
