import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import type { Column } from '../ui/columns';
import { groupDigits, abbreviate } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { Unknown } from '../ui/Unknown';

type Summary = Schema['StreamsSummary'];

/** Whether all tasks have a member. */
export function ApplicationState({ of: { running, tasks } }: { of: Summary }) {
  return running >= tasks ? (
    <Pill tone="ok">Running</Pill>
  ) : (
    <Pill tone="candidate">{`${running} of ${tasks} tasks`}</Pill>
  );
}

export const streamsColumns: Column<Summary>[] = [
  {
    id: 'application',
    title: 'Application',
    width: 'minmax(96px, 2fr)',
    order: ({ application }) => application,
    cell: ({ application }) => (
      <Link to="/streams/$application" params={{ application }} title={application}>
        {application}
      </Link>
    ),
  },
  {
    id: 'state',
    title: 'State',
    width: 'minmax(106px, 1fr)',
    order: ({ running, tasks }) => running / tasks,
    cell: (row) => <ApplicationState of={row} />,
  },
  {
    id: 'rate',
    title: 'Records/s',
    width: '78px',
    number: true,
    order: ({ recordsPerSecond = -1 }) => recordsPerSecond,
    cell: ({ recordsPerSecond }) => (recordsPerSecond === undefined ? <Unknown /> : abbreviate(recordsPerSecond)),
  },
  {
    id: 'lag',
    title: 'Lag',
    width: '78px',
    number: true,
    wideOnly: true,
    order: ({ lag }) => lag,
    cell: ({ lag }) => groupDigits(lag),
  },
  {
    id: 'errors',
    title: 'Errors',
    width: '72px',
    number: true,
    wideOnly: true,
    order: ({ errors }) => errors,
    cell: ({ errors, application }) =>
      errors === 0 ? (
        '0'
      ) : (
        <Link
          to="/topics/$topic/messages"
          params={{ topic: `${application}.errors` }}
          title="Show the records that failed"
        >
          {groupDigits(errors)}
        </Link>
      ),
  },
  {
    id: 'members',
    title: 'Members',
    width: '72px',
    number: true,
    wideOnly: true,
    order: ({ members }) => members,
    cell: ({ members }) => groupDigits(members),
  },
];
