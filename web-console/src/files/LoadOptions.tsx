import { Checkbox, Field, Input, Select } from '../ui/Field';
import { formats, type LoadQuery, labels } from './load';

const encodings = [
  ['', 'UTF-8'],
  ['windows-1252', 'Windows-1252'],
  ['UTF-16LE', 'UTF-16LE'],
  ['UTF-16BE', 'UTF-16BE'],
] as const;

const delimiters = [
  ['', 'As found'],
  [',', 'Comma'],
  [';', 'Semicolon'],
  ['\\t', 'Tab'],
  ['|', 'Bar'],
] as const;

const separators = [
  ['', 'As the numbers show'],
  ['point', 'point: 1,250.00'],
  ['comma', 'comma: 1.250,00'],
] as const;

const orders = [
  ['', 'As the dates show'],
  ['dmy', 'dmy: 31/01/2026'],
  ['mdy', 'mdy: 01/31/2026'],
  ['ymd', 'ymd: 26/01/31'],
] as const;

const partitions = [
  ['', 'As in the file, if their number is the same'],
  ['true', 'The keys choose'],
  ['false', 'As in the file'],
] as const;

const zones = [
  ...new Set(['UTC', Intl.DateTimeFormat().resolvedOptions().timeZone, ...Intl.supportedValuesOf('timeZone')]),
];

interface LoadOptionsProps {
  query: LoadQuery;
  /** What the node has found in the file. */
  format: string;
  columns: string[];
  isTyped: boolean;
  change: (query: LoadQuery) => void;
}

/** How the node reads a file. */
export function LoadOptions({ query, format, columns, isTyped, change }: LoadOptionsProps) {
  // Most options belong to one format, so they keep the one that was found.
  const set = (part: object) => change({ ...query, format: format as LoadQuery['format'], ...part });
  const select = (name: keyof typeof labels & keyof LoadQuery, options: readonly (readonly [string, string])[]) => (
    <Field label={labels[name]}>
      <Select
        label={labels[name]}
        value={String(query[name] ?? '')}
        options={options}
        change={(value) => set({ [name]: value || undefined })}
      />
    </Field>
  );
  const isTable = format === 'csv';
  const hasPartitions = format === 'json' || (isTable && (columns.length === 0 || columns.includes('_partition')));
  return (
    <>
      <div className="pair">
        <Field label={labels.format}>
          <Select
            label={labels.format}
            value={format}
            options={formats}
            change={(next) =>
              change({ format: next as LoadQuery['format'], encoding: next === 'whole' ? undefined : query.encoding })
            }
          />
        </Field>
        {format !== 'whole' && (
          <Field label={labels.encoding}>
            <Select
              label={labels.encoding}
              value={query.encoding ?? ''}
              options={encodings}
              change={(encoding) => change({ ...query, encoding: encoding || undefined })}
            />
          </Field>
        )}
        {columns.length > 0 && select('keyField', [['', 'None'], ...columns.map((name) => [name, name] as const)])}
      </div>
      {isTyped && format !== 'json' && format !== 'whole' && (
        <div className="pair">
          {select('decimalSeparator', separators)}
          {select('dateOrder', orders)}
          {select('timeZone', [['', 'As the times show'], ...zones.map((zone) => [zone, zone] as const)])}
        </div>
      )}
      {hasPartitions && select('repartition', partitions)}
      {format !== 'whole' && (
        <Checkbox
          checked={query.acceptDoubtful ?? false}
          change={(chosen) => change({ ...query, acceptDoubtful: chosen || undefined })}
        >
          {labels.acceptDoubtful}
        </Checkbox>
      )}
      {isTable && (
        <details>
          <summary>{labels.drop}</summary>
          <div className="stack table-options">
            <div className="pair">
              {select('delimiter', delimiters)}
              <Field label={labels.headerLine} hint="Lines above it are skipped">
                <Input
                  type="number"
                  min={1}
                  value={String(query.headerLine ?? '')}
                  change={(line) => set({ headerLine: Number(line) || undefined })}
                />
              </Field>
              <Field label={labels.columns} hint="For a file without a header, such as id,total">
                <Input value={query.columns ?? ''} change={(names) => set({ columns: names || undefined })} />
              </Field>
              <Field label={labels.null} hint="Cells with this text have no value, such as NULL">
                <Input value={query.null?.[0] ?? ''} change={(text) => set({ null: text ? [text] : undefined })} />
              </Field>
            </div>
            <Checkbox checked={query.quotes === false} change={(isText) => set({ quotes: isText ? false : undefined })}>
              {labels.quotes}
            </Checkbox>
            {columns.map((column) => (
              <ColumnOption key={column} column={column} query={query} set={set} />
            ))}
          </div>
        </details>
      )}
    </>
  );
}

function ColumnOption({
  column,
  query: { drop = [], rename = [] },
  set,
}: {
  column: string;
  query: LoadQuery;
  set: (part: LoadQuery) => void;
}) {
  const prefix = `${column}=`;
  const others = rename.filter((pair) => !pair.startsWith(prefix));
  const isDropped = drop.includes(column);
  return (
    <div className="pair">
      <Checkbox
        checked={!isDropped}
        change={(keeps) =>
          set({ drop: keeps ? drop.filter((each) => each !== column) : [...drop, column], rename: others })
        }
      >
        Load {column}
      </Checkbox>
      <Input
        aria-label={`Field of ${column}`}
        placeholder={column}
        disabled={isDropped}
        value={rename.find((pair) => pair.startsWith(prefix))?.slice(prefix.length) ?? ''}
        change={(field) => set({ rename: field ? [...others, prefix + field] : others })}
      />
    </div>
  );
}
