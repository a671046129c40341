import { useState } from 'react';
import { api, type Call } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

export interface Deletion {
  /** Undefined for the whole subject. */
  version?: string;
  permanent: boolean;
}

export function DeleteDialog({
  subject,
  version,
  permanent,
  close,
  done,
}: Deletion & { subject: string; close: () => void; done: () => void }) {
  const [typed, setTyped] = useState('');
  const mutation = useApiMutation(() => {
    close();
    done();
  });
  const query = { permanent: permanent || undefined };
  const call: Call<unknown> = (fetch) =>
    version === undefined
      ? api.DELETE('/subjects/{subject}', { params: { path: { subject }, query }, fetch })
      : api.DELETE('/subjects/{subject}/versions/{version}', { params: { path: { subject, version }, query }, fetch });
  return (
    <Dialog
      title={`Delete ${version === undefined ? 'all versions' : `version ${version}`} of ${subject}`}
      close={close}
      submit={() => mutation.mutate(call)}
    >
      <div className={`notice ${permanent ? 'down' : 'leader'}`}>
        {permanent
          ? 'Stored records can no longer be decoded, unless another subject has the same schema. This cannot be undone.'
          : 'Stored records can still be decoded. Topics that validate records reject new ones that use a deleted version.'}
      </div>
      <Curl of={call} />
      <Field label={`Type ${subject} to confirm`}>
        <Input value={typed} change={setTyped} />
      </Field>
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button danger" disabled={mutation.isPending || typed !== subject}>
          {permanent ? 'Delete permanently' : 'Delete'}
        </button>
      </footer>
    </Dialog>
  );
}
