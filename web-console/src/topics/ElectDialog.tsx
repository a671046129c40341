import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { Field, Select } from '../ui/Field';
import { groupDigits } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';

interface ElectDialogProps {
  partition: Schema['Partition'];
  close: () => void;
}

export function ElectDialog({ partition, close }: ElectDialogProps) {
  const { topic, partition: number, leader, isr, replicas } = partition;
  const offline = leader === undefined;
  const able = (offline ? replicas.map(({ node }) => node) : isr).filter((node) => node !== leader);
  const [node, setNode] = useState('');
  const chosen = node ? { node: Number(node) } : {};
  const body = offline ? { acceptLoss: true, ...chosen } : node ? chosen : { preferred: true };
  return (
    <PlanDialog<Schema['ElectionResult']>
      title={`Elect leader for ${topic}, partition ${number}`}
      action={offline ? 'Elect and accept data loss' : 'Elect'}
      confirm={offline ? topic : undefined}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST('/api/v1/topics/{topic}/partitions/{partition}/elect-leader', {
          params: { path: { topic, partition: number }, query: { dryRun: dryRun || undefined } },
          body,
          fetch,
        })
      }
      plan={(plan) => (
        <div className={`notice ${plan.unclean ? 'down' : 'ok'}`}>
          <strong>Node {plan.leader} will lead.</strong>
          <span>
            {plan.unclean
              ? `Records from offset ${groupDigits(plan.lostFromOffset ?? 0)} on are lost if only stopped replicas have them.`
              : 'It has all acknowledged records. No data is lost.'}
          </span>
        </div>
      )}
    >
      <Field label="New leader">
        <Select
          label="New leader"
          value={node}
          options={[
            ['', offline ? 'Replica with the most records' : 'Preferred leader'] as const,
            ...able.map((id) => [String(id), `Node ${id}`] as const),
          ]}
          change={setNode}
        />
      </Field>
    </PlanDialog>
  );
}
