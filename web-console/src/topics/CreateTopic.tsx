import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { useServingNode } from '../api/serving';
import { formatConfigValue } from '../config/units';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input, Select } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

const retentions = [
  ['3600000', '1 hour'],
  ['86400000', '1 day'],
  ['604800000', '7 days'],
  ['2592000000', '30 days'],
  ['-1', 'Forever'],
] as const;

const policies = [
  ['delete', 'Delete old records'],
  ['compact', 'Compact: keep the newest record of each key'],
  ['compact,delete', 'Compact, and delete old records'],
] as const;

export function CreateTopic({ close }: { close: () => void }) {
  const navigate = useNavigate();
  const [name, setName] = useState('');
  const [partitions, setPartitions] = useState('6');
  const [replicas, setReplicas] = useState('');
  const [retention, setRetention] = useState('');
  const [policy, setPolicy] = useState('');
  const mayDescribe = useMissingRight(['describeConfigs', 'cluster']) === undefined;
  const self = useServingNode()?.self;
  const defaults = useApiQuery(
    ['node', self, 'configs'],
    (fetch) => api.GET('/api/v1/nodes/{node}/configs', { params: { path: { node: String(self) } }, fetch }),
    { enabled: mayDescribe && self !== undefined },
  );
  const defaultOf = (key: string) => defaults.data?.items.find((entry) => entry.name === key);
  const byDefault = (key: string) => {
    const entry = defaultOf(key);
    return entry ? `Default: ${formatConfigValue(entry, entry.value) || 'none'}` : 'Default of the cluster';
  };
  const expires = (policy || (defaultOf('log.cleanup.policy')?.value ?? 'delete')).includes('delete');
  const mutation = useApiMutation<Schema['Topic'] | Schema['TopicPlan']>(
    () => void navigate({ to: '/topics/$topic', params: { topic: name } }),
  );
  const configs = {
    ...(retention && expires && { 'retention.ms': Number(retention) }),
    ...(policy && { 'cleanup.policy': policy }),
  };
  const call: Call<Schema['Topic'] | Schema['TopicPlan']> = (fetch) =>
    api.POST('/api/v1/topics', {
      body: {
        name,
        ...(partitions && { partitions: Number(partitions) }),
        ...(replicas && { replicationFactor: Number(replicas) }),
        ...(Object.keys(configs).length > 0 && { configs }),
      },
      fetch,
    });
  return (
    <Dialog title="Create topic" close={close} submit={() => mutation.mutate(call)}>
      <Field label="Name" hint="Letters, digits, dots, underscores and hyphens">
        <Input value={name} change={setName} required pattern="[a-zA-Z0-9._\-]{1,249}" />
      </Field>
      <div className="pair">
        <Field label="Partitions" hint="Can only be increased later">
          <Input type="number" min={1} max={10000} value={partitions} change={setPartitions} />
        </Field>
        <Field label="Replicas" hint={byDefault('default.replication.factor')}>
          <Input type="number" min={1} max={100} value={replicas} change={setReplicas} />
        </Field>
      </div>
      <div className="pair">
        <Field label="Cleanup policy">
          <Select
            label="Cleanup policy"
            value={policy}
            options={[['', byDefault('log.cleanup.policy')], ...policies]}
            change={setPolicy}
          />
        </Field>
        {expires && (
          <Field label="Retention">
            <Select
              label="Retention"
              value={retention}
              options={[['', byDefault('log.retention.ms')], ...retentions]}
              change={setRetention}
            />
          </Field>
        )}
      </div>
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending}>
          Create
        </button>
      </footer>
    </Dialog>
  );
}
