import { diffArrays } from 'diff';
import type { Schema } from '../api/client';
import { pretty } from '../messages/json';

export interface Line {
  kind: 'same' | 'added' | 'removed' | 'skipped';
  text: string;
  /** Line numbers in the two schemas. */
  before?: number;
  after?: number;
}

/** Unchanged lines to show around a change. */
const CONTEXT = 8;

/** With more changed lines, the comparison would block the page. */
const MAX_EDITS = 2_000;

/** Everything that identifies a schema. JSON is formatted, so that its layout makes no difference. */
function linesOf(
  { schema, schemaType = 'AVRO', references = [], metadata, ruleSet }: Schema['SchemaSpec'],
  withType: boolean,
): string[] {
  return [
    ...(withType ? [`type: ${schemaType}`] : []),
    pretty(schema).trimEnd(),
    ...references.map(({ name, subject, version }) => `reference ${name}: ${subject}, version ${version}`),
    ...Object.entries({ metadata, ruleSet }).flatMap(([name, value]) =>
      value ? [`${name}: ${JSON.stringify(value, null, 2)}`] : [],
    ),
  ].flatMap((text) => text.split(/\r?\n/));
}

/** The changed lines with their context. Empty if there are none, undefined if there are too many. */
export function changesOf(older: Schema['SchemaSpec'], newer: Schema['SchemaSpec']): Line[] | undefined {
  const withType = older.schemaType !== newer.schemaType;
  const from = linesOf(older, withType);
  const to = linesOf(newer, withType);
  // A line has not changed just because a new member follows it.
  const withoutComma = (line: string) => line.replace(/,$/, '');
  const parts = diffArrays(from.map(withoutComma), to.map(withoutComma), { maxEditLength: MAX_EDITS });
  if (parts?.every(({ added, removed }) => !added && !removed)) {
    return [];
  }
  let before = 0;
  let after = 0;
  return parts?.flatMap(({ value, added, removed }, at): Line[] => {
    const lines = value.map(
      (): Line => ({
        kind: added ? 'added' : removed ? 'removed' : 'same',
        text: (removed ? from[before] : to[after]) ?? '',
        before: added ? undefined : ++before,
        after: removed ? undefined : ++after,
      }),
    );
    const head = at === 0 ? 0 : CONTEXT;
    const skipped = lines.length - head - (at === parts.length - 1 ? 0 : CONTEXT);
    return added || removed || skipped < 3
      ? lines
      : lines.toSpliced(head, skipped, { kind: 'skipped', text: `${skipped} unchanged lines` });
  });
}
