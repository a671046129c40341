import { IconDownload, IconFilter, IconKey, IconUpload } from '@tabler/icons-react';
import { type ReactNode, useState } from 'react';
import { Field, Input, Select } from '../ui/Field';
import { DeferredInput, type DeferredInputProps } from '../ui/DeferredInput';
import { IconButton } from '../ui/IconButton';
import { useNarrow } from '../ui/media';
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
  /** Further controls at the end of the row. */
  children: ReactNode;
}

const places = [
  ['newest', 'Newest'],
  ['live', 'Live'],
  ['earliest', 'Oldest'],
  ['time', 'From time'],
  ['offset', 'From offset'],
] as const;

/** One row of controls above the records. Filters that are rarely needed open below it. */
export function MessageBar({ search, change, partitions, children }: MessageBarProps) {
  const place = parseStartPosition(search.from);
  const [zone] = useZone();
  const isNarrow = useNarrow();
  const folded = [
    search.key,
    search.header,
    search.pointer,
    search.since,
    search.until,
    isNarrow && search.where,
  ].filter(Boolean).length;
  // Until the user decides, filters that are in use are shown if there is room.
  const [more = folded > 0 && !isNarrow, setMore] = useState<boolean>();
  const where = (
    <DeferredInput
      type="search"
      label="Where"
      placeholder="Where, such as value.total > 100"
      value={search.where}
      change={(next) => change({ where: next })}
    />
  );
  const choose = (kind: (typeof places)[number][0]) =>
    change({
      from: { newest: undefined, live: 'live', earliest: 'earliest', time: hourAgo(), offset: '0' }[kind],
      ...(kind !== 'newest' && { since: undefined }),
      ...(kind === 'offset' && { partition: search.partition ?? '0' }),
    });
  return (
    <div className="bar message-bar">
      <Select label="Start position" value={place.kind} options={places} change={choose} />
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
      <Select
        label="Partition"
        value={search.partition ?? ''}
        options={[
          ...(place.kind === 'offset' ? [] : [['', 'All partitions'] as const]),
          ...Array.from({ length: partitions }, (_, at) => [String(at), `Partition ${at}`] as const),
        ]}
        change={(partition) => change({ partition: partition || undefined })}
      />
      <DeferredInput
        data-filter
        type="search"
        label="Contains"
        placeholder="Search keys, values and headers  /"
        value={search.text}
        change={(text) => change({ text })}
      />
      {!isNarrow && where}
      <button
        type="button"
        className="button more-filters"
        aria-label={folded > 0 ? `More filters ${folded} in use` : 'More filters'}
        aria-expanded={more}
        onClick={() => setMore(!more)}
      >
        <IconFilter size={16} aria-hidden /> <span className="word">Filters</span>
        {folded > 0 && <span className="count">{` ${folded}`}</span>}
      </button>
      <IconButton icon={IconKey} name="Look up key" onClick={() => change({ latest: 'yes' })} />
      <IconButton icon={IconUpload} name="Load file" onClick={() => change({ file: 'load' })} />
      <IconButton icon={IconDownload} name="Save file" onClick={() => change({ file: 'save' })} />
      {children}
      {more && (
        <div className="pair filters">
          {isNarrow && <Field label="Where">{where}</Field>}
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
