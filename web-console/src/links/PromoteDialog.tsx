import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { Field, Select } from '../ui/Field';
import { plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';
import { texts } from './findings';

export function PromoteDialog({ link, close }: { link: string; close: () => void }) {
  const [kind, setKind] = useState('planned');
  const acceptLoss = kind === 'failover';
  return (
    <PlanDialog<Schema['Promotion']>
      title={`Promote the copies of ${link}`}
      action={acceptLoss ? 'Promote and accept data loss' : 'Promote'}
      confirm={acceptLoss ? link : undefined}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST('/api/v1/links/{link}/promote', {
          params: { path: { link }, query: { dryRun: dryRun || undefined } },
          body: { acceptLoss },
          fetch,
        })
      }
      plan={({ topics, findings }) => {
        const obstacles = texts(findings, 'error');
        return (
          <>
            <div className={`notice ${acceptLoss || obstacles.length > 0 ? 'leader' : 'ok'}`}>
              <strong>{plural(topics.length, 'topic')} will become writable.</strong>
              {obstacles.length > 0 && <span>The promotion waits up to 30 seconds: {obstacles.join(' ')}</span>}
            </div>
            <ul className="reasons">
              {texts(findings, 'note').map((note) => (
                <li key={note}>{note}</li>
              ))}
            </ul>
          </>
        );
      }}
    >
      <Field label="The source">
        <Select
          label="The source"
          value={kind}
          options={[
            ['planned', 'is running, and its clients are stopped'],
            ['failover', 'is lost'],
          ]}
          change={setKind}
        />
      </Field>
    </PlanDialog>
  );
}
