import type { Schema } from '../api/client';
import { type Right, useMissingRight } from '../api/right';
import { EmptyState } from '../ui/AsyncContent';
import { matches } from '../ui/filter';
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

/** Whether this is one of the most commonly used configurations. */
const isCommon = ({ name }: Entry) => /^(log\.)?(retention\.(ms|bytes)|cleanup\.policy)$/.test(name);

/** Lists configurations with their description and source. Changed and common ones come first. */
export function ConfigTable({ items, filter = '', needs, edit }: ConfigTableProps) {
  const missing = useMissingRight(needs);
  const rows = items
    .filter(({ name, documentation }) => matches(`${name} ${documentation}`, filter))
    .sort((a, b) => Number(a.isDefault) - Number(b.isDefault) || Number(isCommon(b)) - Number(isCommon(a)));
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
        <tbody>
          {rows.map((entry) => (
            <tr key={entry.name}>
              <td>
                <code>{entry.name}</code>
                <small>{entry.documentation}</small>
              </td>
              <td className="mono" title={entry.value}>
                {entry.isDefault ? (
                  formatConfigValue(entry.name, entry.value)
                ) : (
                  <strong>{formatConfigValue(entry.name, entry.value)}</strong>
                )}
                {!entry.isDefault && entry.defaultValue !== undefined && (
                  <small>default: {formatConfigValue(entry.name, entry.defaultValue) || 'empty'}</small>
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
      </table>
    </div>
  );
}
