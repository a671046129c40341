import type { Schema } from '../api/client';
import { DataText } from '../messages/DataText';
import { cellOf, treeOf } from '../messages/jsonTree';

/** The first records of a file as a table, with a column for each field if their values are objects. */
export function LoadPreview({ samples }: { samples: Schema['LoadSample'][] }) {
  const rows = samples.map((sample) => {
    const tree = treeOf(sample.value ?? '');
    return { ...sample, fields: tree && 'members' in tree && !tree.isArray ? new Map(tree.members) : undefined };
  });
  const names = [...new Set(rows.flatMap(({ fields }) => [...(fields?.keys() ?? [])]))];
  const hasKeys = rows.some(({ key }) => key !== undefined);
  const hasOthers = rows.some(({ fields }) => !fields);
  return (
    <section className="scroll plan" tabIndex={0} aria-label="First records">
      <table className="grid">
        <thead>
          <tr>
            <th className="number">Line</th>
            {hasKeys && <th>Key</th>}
            {names.map((name) => (
              <th key={name}>{name || '""'}</th>
            ))}
            {hasOthers && <th>Value</th>}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ line, key, value, fields }, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: records may share a line, and never move
            <tr key={at}>
              <td className="number quiet">{line || ''}</td>
              {hasKeys && <Cell text={key} />}
              {names.map((name) => {
                const field = fields?.get(name);
                return field ? <Cell key={name} text={cellOf(field)} /> : <td key={name} />;
              })}
              {hasOthers && (fields ? <td /> : <Cell text={value} />)}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Cell({ text }: { text?: string }) {
  return (
    <td className="one-line short">
      <DataText data={{ text }} decoder="text" />
    </td>
  );
}
