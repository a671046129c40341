const patternOf = (sought: string) => new RegExp(`(${sought.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')})`, 'iu');

/** Splits a text at the matches of a search in any case. The parts with an odd index are the matches. */
export const splitAtMatches = (text: string, sought?: string) => (sought ? text.split(patternOf(sought)) : [text]);

/** Drops the start of a text if more than `lead` characters would push the first match out of sight. */
export function fromFirstMatch(text: string, sought?: string, lead = 7): string {
  const at = sought ? text.search(patternOf(sought)) : -1;
  return at > lead + 1 ? `…${text.slice(at - lead).replace(/^[\udc00-\udfff]/, '')}` : text;
}
