import { getRouteApi, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { ConfigDialog } from '../config/ConfigDialog';
import { ConfigTable } from '../config/ConfigTable';
import { AsyncContent } from '../ui/AsyncContent';
import { Action } from '../ui/Action';
import { Field, Input, ListFilter, Select } from '../ui/Field';
import { bytes, groupDigits, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { PlanDialog } from '../ui/PlanDialog';
import { UnreadNotice } from './UnreadNotice';

const route = getRouteApi('/topics/$topic/settings');

const actions = [
  ['grow', 'Add partitions…', 'alter', 'More partitions let more consumers share the work. They cannot be removed.'],
  ['truncate', 'Delete old records…', 'delete', 'Deletes the records of one partition up to an offset.'],
  ['empty', 'Empty topic…', 'delete', 'Deletes all records, and keeps the topic and its configuration.'],
  ['delete', 'Delete topic…', 'delete', 'Deletes the topic with its records and its configuration.'],
] as const;

export function SettingsTab() {
  const { topic } = route.useParams();
  const { q = '' } = route.useSearch();
  const navigate = route.useNavigate();
  const [open, setOpen] = useState<(typeof actions)[number][0]>();
  const [edited, setEdited] = useState<Schema['ConfigEntry']>();
  const close = () => setOpen(undefined);
  const path = { topic };
  const query = useApiQuery(['topic', topic, 'configs'], (fetch) =>
    api.GET('/api/v1/topics/{topic}/configs', { params: { path }, fetch }),
  );
  return (
    <>
      <div className="bar">
        <ListFilter
          label="Filter configuration"
          hint="Filter by name or description"
          value={q}
          change={(text) => void navigate({ search: { q: text }, replace: true })}
        />
      </div>
      <section className="panel" aria-label={`Configuration of ${topic}`}>
        <AsyncContent of={query}>
          {({ items }) => (
            <ConfigTable items={items} filter={q} needs={['alterConfigs', 'topic', topic]} edit={setEdited} />
          )}
        </AsyncContent>
      </section>
      <Panel title="Changes that cannot be undone" bare>
        <ul className="topic-actions">
          {actions.map(([id, name, right, effect]) => (
            <li key={id}>
              <span className="quiet">{effect}</span>
              <Action needs={[right, 'topic', topic]} danger={id !== 'grow'} onClick={() => setOpen(id)}>
                {name}
              </Action>
            </li>
          ))}
        </ul>
      </Panel>
      {edited && (
        <ConfigDialog
          entry={edited}
          source="topic"
          warning={<UnreadNotice topic={topic} />}
          confirm={topic}
          call={(body, dryRun) => (fetch) =>
            api.PATCH('/api/v1/topics/{topic}/configs', { params: { path, query: { dryRun } }, body, fetch })
          }
          close={() => setEdited(undefined)}
        />
      )}
      {open === 'grow' && <Grow topic={topic} close={close} />}
      {open === 'truncate' && <Truncate topic={topic} close={close} />}
      {open === 'empty' && <Empty topic={topic} close={close} />}
      {open === 'delete' && <Delete topic={topic} close={close} />}
    </>
  );
}

interface PartProps {
  topic: string;
  close: () => void;
}

function Grow({ topic, close }: PartProps) {
  const now = useApiQuery(['topic', topic], (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch }),
  );
  const least = (now.data?.partitions ?? 0) + 1;
  const [partitions, setPartitions] = useState(String(least));
  return (
    <PlanDialog<Schema['Topic']>
      title={`Add partitions to ${topic}`}
      action="Add partitions"
      close={close}
      call={(dryRun) => (fetch) =>
        api.PATCH('/api/v1/topics/{topic}', {
          params: { path: { topic }, query: { dryRun: dryRun || undefined } },
          body: { partitions: Number(partitions) },
          fetch,
        })
      }
      plan={(plan) => (
        <div className="notice ok">
          {plural(plan.partitions, 'partition')} now, {partitions} after the change.
        </div>
      )}
    >
      <Field label="Total partitions" hint="Keys may then go to other partitions. Partitions cannot be removed">
        <Input type="number" min={least} max={10000} value={partitions} change={setPartitions} />
      </Field>
    </PlanDialog>
  );
}

function Truncate({ topic, close }: PartProps) {
  const [partition, setPartition] = useState('0');
  const [before, setBefore] = useState('');
  const now = useApiQuery(['topic', topic], (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch }),
  );
  return (
    <PlanDialog<Schema['TruncateResult']>
      title={`Delete old records of ${topic}`}
      action="Delete records"
      confirm={topic}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST('/api/v1/topics/{topic}/partitions/{partition}/truncate', {
          params: { path: { topic, partition: Number(partition) }, query: { dryRun: dryRun || undefined } },
          body: { beforeOffset: before === '' ? -1 : Number(before) },
          fetch,
        })
      }
      plan={(plan) => (
        <div className={`notice ${plan.deletedOffsets > 0 ? 'down' : ''}`}>
          {plural(plan.deletedOffsets, 'offset')} of partition {plan.partition} will be deleted. The partition will
          start at offset {groupDigits(plan.logStartOffset)}.
        </div>
      )}
    >
      <div className="pair">
        <Field label="Partition">
          <Select
            label="Partition"
            value={partition}
            options={Array.from(
              { length: now.data?.partitions ?? 1 },
              (_, at) => [String(at), `Partition ${at}`] as const,
            )}
            change={setPartition}
          />
        </Field>
        <Field label="First offset to keep" hint="Leave empty to delete all existing records">
          <Input type="number" min={0} value={before} change={setBefore} />
        </Field>
      </div>
    </PlanDialog>
  );
}

function Empty({ topic, close }: PartProps) {
  return (
    <PlanDialog<Schema['EmptiedTopic']>
      title={`Empty ${topic}`}
      action="Empty topic"
      confirm={topic}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST('/api/v1/topics/{topic}/truncate', {
          params: { path: { topic }, query: { dryRun: dryRun || undefined } },
          fetch,
        })
      }
      plan={({ deletedOffsets }) => (
        <div className="notice down">
          <strong>{plural(deletedOffsets, 'record')} will be deleted</strong>
          <span>for all groups and queues. The topic and its configuration stay.</span>
        </div>
      )}
    />
  );
}

function Delete({ topic, close }: PartProps) {
  const navigate = useNavigate();
  return (
    <PlanDialog<Schema['TopicPlan']>
      title={`Delete ${topic}`}
      action="Delete topic"
      confirm={topic}
      close={close}
      done={() => void navigate({ to: '/topics' })}
      call={(dryRun) => (fetch) =>
        api.DELETE('/api/v1/topics/{topic}', {
          params: { path: { topic }, query: { dryRun: dryRun || undefined } },
          fetch,
        })
      }
      plan={(plan) => (
        <div className="notice down">
          <strong>{plural(plan.records ?? 0, 'record')} will be deleted</strong>
          <span>
            in {plural(plan.partitions, 'partition')}, {bytes(plan.sizeBytes ?? 0)} on this node.
          </span>
        </div>
      )}
    />
  );
}
