import { IconDownload, IconFilter, IconUpload } from '@tabler/icons-react';
import { useState } from 'react';
import { Choice, Field, Input, Select } from '../ui/Field';
import { type Filters, placeOf } from './place';

type MessageSearch = Filters & { from?: string; partition?: string; file?: string };

interface MessageBarProps {
  search: MessageSearch;
  change: (part: MessageSearch) => void;
  partitions: number;
}

const places = [
  ['newest', 'Newest'],
  ['live', 'Live'],
  ['earliest', 'Oldest'],
  ['time', 'From time'],
  ['offset', 'From offset'],
] as const;

export function MessageBar({ search, change, partitions }: MessageBarProps) {
  const place = placeOf(search.from);
  const [more, setMore] = useState(Boolean(search.key || search.header || search.pointer));
  const choose = (kind: (typeof places)[number][0]) =>
    change({
      from: { newest: undefined, live: 'live', earliest: 'earliest', time: hourAgo(), offset: '0' }[kind],
      ...(kind === 'offset' && { partition: search.partition ?? '0' }),
    });
  return (
    <div className="bar">
      <Choice label="Start position" value={place.kind} options={places} change={choose} />
      {place.kind === 'time' && (
        <Input
          style={{ width: 220 }}
          type="datetime-local"
          step="1"
          aria-label="Start time (UTC)"
          title="UTC"
          value={place.at.slice(0, 19)}
          change={(time) => time && change({ from: `${time.padEnd(19, ':00')}Z` })}
        />
      )}
      {place.kind === 'offset' && (
        <div style={{ width: 130 }}>
          <Input type="number" min={0} aria-label="Start offset" value={place.offset} change={(offset) => change({ from: offset || '0' })} />
        </div>
      )}
      <div style={{ width: 140 }}>
        <Select
          label="Partition"
          value={search.partition ?? ''}
          options={[
            ...(place.kind === 'offset' ? [] : [['', 'All partitions'] as const]),
            ...Array.from({ length: partitions }, (_, at) => [String(at), `Partition ${at}`] as const),
          ]}
          change={(partition) => change({ partition: partition || undefined })}
        />
      </div>
      <div style={{ flex: '1 1 200px', maxWidth: 360 }}>
        <DeferredInput data-filter type="search" label="Value contains" value={search.text} change={(text) => change({ text })} />
      </div>
      <button type="button" className="button" aria-expanded={more} onClick={() => setMore(!more)}>
        <IconFilter size={15} aria-hidden /> More filters
      </button>
      <button type="button" className="button" onClick={() => change({ file: 'load' })}>
        <IconUpload size={15} aria-hidden /> Load file
      </button>
      <button type="button" className="button" onClick={() => change({ file: 'save' })}>
        <IconDownload size={15} aria-hidden /> Save file
      </button>
      {more && (
        <div className="pair" style={{ flex: '1 0 100%' }}>
          <Field label="Key equals">
            <DeferredInput value={search.key} change={(key) => change({ key })} />
          </Field>
          <Field label="Header equals">
            <DeferredInput value={search.header} placeholder="name:value" change={(header) => change({ header })} />
          </Field>
          <Field label="JSON pointer">
            <DeferredInput value={search.pointer} placeholder="/customer/id" change={(pointer) => change({ pointer })} />
          </Field>
          <Field label="JSON value equals">
            <DeferredInput value={search.equals} change={(equals) => change({ equals })} />
          </Field>
        </div>
      )}
    </div>
  );
}

const hourAgo = () => `${new Date(Date.now() - 3_600_000).toISOString().slice(0, 19)}Z`;

interface DeferredInputProps {
  value?: string;
  change: (value: string | undefined) => void;
  label?: string;
  placeholder?: string;
  type?: string;
  'data-filter'?: boolean;
}

/** Filters make the node scan its log, so the value is applied on Enter or blur, not with every keystroke. */
function DeferredInput({ value = '', change, label, placeholder = label, ...rest }: DeferredInputProps) {
  const [text, setText] = useState(value);
  const [known, setKnown] = useState(value);
  if (known !== value) {
    setKnown(value);
    setText(value);
  }
  const set = () => text !== value && change(text || undefined);
  return (
    <Input
      aria-label={label}
      placeholder={placeholder}
      value={text}
      change={setText}
      onBlur={set}
      onKeyDown={({ key }) => key === 'Enter' && set()}
      {...rest}
    />
  );
}
