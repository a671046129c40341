import type { Schema } from '../api/client';

/** The message and the remedy of each finding with this severity. */
export function texts(findings: Schema['Finding'][], wanted: 'error' | 'note'): string[] {
  return findings
    .filter(({ severity }) => severity === wanted)
    .map(({ message, remedy }) => `${message} ${remedy}`.trim());
}
