import type { Schema } from '../api/client';
import { type Right, useMissingRight } from '../api/right';
import { EmptyState } from '../ui/AsyncContent';
import { matches } from '../ui/filter';
import { sectionsOf } from './sections';
import { formatConfigValue } from './units';

type Entry = Schema['ConfigEntry'];

interface ConfigTableProps {
  items: Entry[];
  filter?: string;
  /** The right to change them. */
  needs: Right;
  edit: (entry: Entry) => void;
}

const who: Record<string, string> = {
  default: 'default',
  topic: 'this topic',
  node: 'this node',
  cluster: 'all nodes',
};

/** Lists configurations in sections, with their description and source. */
export function ConfigTable({ items, filter = '', needs, edit }: ConfigTableProps) {
  const missing = useMissingRight(needs);
  const rows = items.filter(({ name, documentation }) => matches(`${name} ${documentation}`, filter));
  if (rows.length === 0) {
    return <EmptyState title={filter ? `No configurations match “${filter}”` : 'No configurations'} />;
  }
  return (
    <div className="scroll" tabIndex={0}>
      <table className="grid settings">
        <thead>
          <tr>
            <th>Name</th>
            <th>Value</th>
            <th>Source</th>
            {!missing && (
              <th>
                <span className="hidden-text">Edit</span>
              </th>
            )}
          </tr>
        </thead>
        {sectionsOf(rows).map(([title, entries]) => (
          <tbody key={title}>
            <tr className="group">
              <th colSpan={missing ? 3 : 4} scope="rowgroup">
                {title}
              </th>
            </tr>
            {entries.map((entry) => (
              <tr key={entry.name}>
                <td>
                  <code>{entry.name}</code>
                  <small>{entry.documentation}</small>
                </td>
                <td className="mono" title={entry.value}>
                  {entry.isDefault ? (
                    formatConfigValue(entry, entry.value)
                  ) : (
                    <strong>{formatConfigValue(entry, entry.value)}</strong>
                  )}
                  {!entry.isDefault && entry.defaultValue !== undefined && (
                    <small>default: {formatConfigValue(entry, entry.defaultValue) || 'empty'}</small>
                  )}
                </td>
                <td className="quiet">{who[entry.source] ?? entry.source}</td>
                {!missing && (
                  <td className="number">
                    {!entry.readOnly && (
                      <button type="button" className="text" onClick={() => edit(entry)}>
                        Edit <span className="hidden-text">{entry.name}</span>
                      </button>
                    )}
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </div>
  );
}
