import { IconDownload, IconFilter, IconKey, IconUpload } from '@tabler/icons-react';
import { useState } from 'react';
import { Choice, Field, Input, Select } from '../ui/Field';
import { fromInput, toInput, useZone } from '../ui/zone';
import { type Filters, parseStartPosition } from './place';

type MessageSearch = Filters & {
  from?: string;
  partition?: string;
  since?: string;
  until?: string;
  file?: string;
  latest?: string;
};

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
  const place = parseStartPosition(search.from);
  const [zone] = useZone();
  const [more, setMore] = useState(
    Boolean(search.key || search.header || search.pointer || search.since || search.until),
  );
  const choose = (kind: (typeof places)[number][0]) =>
    change({
      from: { newest: undefined, live: 'live', earliest: 'earliest', time: hourAgo(), offset: '0' }[kind],
      ...(kind !== 'newest' && { since: undefined }),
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
          aria-label={`Start time (${zone})`}
          title={zone}
          value={toInput(zone, place.at)}
          change={(time) => change({ from: fromInput(zone, time) ?? place.at })}
        />
      )}
      {place.kind === 'offset' && (
        <div style={{ width: 130 }}>
          <Input
            type="number"
            min={0}
            aria-label="Start offset"
            value={place.offset}
            change={(offset) => change({ from: offset || '0' })}
          />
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
      <span className="push" />
      <button type="button" className="button" onClick={() => change({ latest: 'yes' })}>
        <IconKey size={15} aria-hidden /> Look up key
      </button>
      <button type="button" className="button" onClick={() => change({ file: 'load' })}>
        <IconUpload size={15} aria-hidden /> Load file
      </button>
      <button type="button" className="button" onClick={() => change({ file: 'save' })}>
        <IconDownload size={15} aria-hidden /> Save file
      </button>
      <div className="bar" style={{ flex: '1 0 100%' }}>
        <div style={{ flex: '2 1 240px' }}>
          <DeferredInput
            data-filter
            type="search"
            label="Contains"
            placeholder="Search keys, values and headers  /"
            value={search.text}
            change={(text) => change({ text })}
          />
        </div>
        <div style={{ flex: '3 1 320px' }}>
          <DeferredInput
            type="search"
            label="Where"
            placeholder='Where (CEL), such as value.total > 100 && key == "a"'
            value={search.where}
            change={(where) => change({ where })}
          />
        </div>
        <button type="button" className="button" aria-expanded={more} onClick={() => setMore(!more)}>
          <IconFilter size={15} aria-hidden /> More filters
        </button>
      </div>
      {(more || search.key) && (
        <div className="pair filters">
          <Field label="Key equals">
            <DeferredInput value={search.key} change={(key) => change({ key })} />
          </Field>
          <Field label="Header equals">
            <DeferredInput value={search.header} placeholder="name:value" change={(header) => change({ header })} />
          </Field>
          <Field label="JSON pointer">
            <DeferredInput
              value={search.pointer}
              placeholder="/customer/id"
              change={(pointer) => change({ pointer })}
            />
          </Field>
          <Field label="JSON value equals">
            <DeferredInput value={search.equals} change={(equals) => change({ equals })} />
          </Field>
          {place.kind === 'newest' && (
            <TimeBound label="Since" value={search.since} change={(since) => change({ since })} />
          )}
          {place.kind !== 'live' && (
            <TimeBound label="Until" value={search.until} change={(until) => change({ until })} />
          )}
        </div>
      )}
    </div>
  );
}

function TimeBound({ label, value, change }: DeferredInputProps & { label: string }) {
  const [zone] = useZone();
  return (
    <Field label={`${label} (${zone})`}>
      <DeferredInput
        type="datetime-local"
        step="1"
        value={toInput(zone, value)}
        change={(time = '') => change(fromInput(zone, time))}
      />
    </Field>
  );
}

const hourAgo = () => `${new Date(Date.now() - 3_600_000).toISOString().slice(0, 19)}Z`;

interface DeferredInputProps {
  value?: string;
  change: (value: string | undefined) => void;
  label?: string;
  placeholder?: string;
  type?: string;
  step?: string;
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
