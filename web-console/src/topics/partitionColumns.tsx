import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import type { Column } from '../ui/columns';
import { bytes, groupDigits } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { ReplicaChips } from './ReplicaChips';
import { WhileKnown } from './WhileKnown';

type Partition = Schema['Partition'];

const lagOf = ({ replicas }: Partition) => Math.max(0, ...replicas.map(({ lagRecords }) => lagRecords ?? 0));

const records = ({ highWatermark = 0, logStartOffset = 0, skippedOffsets = 0 }: Partition) =>
  highWatermark - logStartOffset - skippedOffsets;

const recordsColumn: Column<Partition> = {
  id: 'records',
  title: 'Records',
  width: '96px',
  number: true,
  wideOnly: true,
  order: records,
  cell: (row) => groupDigits(records(row)),
};

const remoteColumns: Column<Partition>[] = [
  {
    id: 'remoteOffsets',
    title: 'Remote offsets',
    width: 'minmax(110px, 1.2fr)',
    number: true,
    wideOnly: true,
    order: (row) => row.remoteEndOffset ?? 0,
    cell: ({ logStartOffset = 0, localStartOffset, remoteEndOffset = 0 }) =>
      remoteEndOffset > logStartOffset ? (
        <span
          title={
            localStartOffset === undefined
              ? undefined
              : `The leader's disk has the records from offset ${groupDigits(localStartOffset)} on`
          }
        >
          {groupDigits(logStartOffset)} – {groupDigits(remoteEndOffset)}
        </span>
      ) : (
        <span className="quiet">none</span>
      ),
  },
  {
    id: 'remoteSize',
    title: 'Remote size',
    width: '76px',
    number: true,
    wideOnly: true,
    order: (row) => row.remoteBytes ?? 0,
    cell: (row) => bytes(row.remoteBytes ?? 0),
  },
];

/** @param waiting partitions whose readers wait for an open transaction */
export function partitionColumns(
  elect: (partition: Partition) => void,
  waiting: Set<number>,
  tiered: boolean,
): Column<Partition>[] {
  return [
    {
      id: 'partition',
      title: 'Partition',
      width: '64px',
      number: true,
      order: (row) => row.partition,
      cell: ({ topic, partition }) => (
        <Link
          to="/topics/$topic/partitions/$partition"
          params={{ topic, partition: String(partition) }}
          aria-label={`Partition ${partition}`}
          title="Show the damage in its replicas"
        >
          {partition}
        </Link>
      ),
    },
    {
      id: 'state',
      title: 'State',
      width: 'minmax(96px, 1fr)',
      order: (row) => (row.leader === undefined ? 0 : row.isr.length - row.replicas.length),
      cell: (row) => (
        <WhileKnown>
          {row.leader === undefined ? (
            <Pill tone="down">No leader</Pill>
          ) : row.isr.length < row.replicas.length ? (
            <Pill tone="warning">{row.replicas.length - row.isr.length} lagging</Pill>
          ) : waiting.has(row.partition) ? (
            <Pill tone="warning" title="Readers of committed records wait for an open transaction">
              Waiting
            </Pill>
          ) : (
            <Pill tone="ok">In sync</Pill>
          )}
        </WhileKnown>
      ),
    },
    { id: 'replicas', title: 'Replicas', width: 'minmax(150px, 2fr)', cell: (row) => <ReplicaChips partition={row} /> },
    {
      id: 'lag',
      title: 'Follower lag',
      width: '86px',
      number: true,
      wideOnly: true,
      order: lagOf,
      cell: (row) => <span title="Records by which the slowest follower is behind">{groupDigits(lagOf(row))}</span>,
    },
    {
      id: 'offsets',
      title: 'Offsets',
      width: 'minmax(120px, 1.2fr)',
      number: true,
      wideOnly: true,
      order: (row) => row.highWatermark ?? 0,
      cell: (row) =>
        row.highWatermark === undefined ? (
          <span className="quiet">unknown</span>
        ) : (
          `${groupDigits(row.logStartOffset ?? 0)} – ${groupDigits(row.highWatermark)}`
        ),
    },
    // Tiered topics omit the record count to make space for the remote storage columns.
    ...(tiered ? [] : [recordsColumn]),
    {
      id: 'size',
      title: tiered ? 'Local size' : 'Size',
      width: '70px',
      number: true,
      wideOnly: true,
      order: (row) => row.sizeBytes ?? 0,
      cell: (row) => (row.sizeBytes === undefined ? '' : bytes(row.sizeBytes)),
    },
    ...(tiered ? remoteColumns : []),
    {
      id: 'elect',
      title: 'Leadership',
      width: '92px',
      wideOnly: true,
      cell: (row) => (
        <button type="button" className="text" onClick={() => elect(row)}>
          Elect leader <span className="hidden-text">of partition {row.partition}</span>
        </button>
      ),
    },
  ];
}
