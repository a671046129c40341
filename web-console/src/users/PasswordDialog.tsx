import { useState } from 'react';
import { logIn, useCaller } from '../api/caller';
import { api, type Call, type Schema } from '../api/client';
import { setLogin } from '../api/login';
import { useApiMutation } from '../api/mutation';
import { Code, Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

interface PasswordDialogProps {
  /** Undefined to create a user. */
  user?: string;
  /** Names that are taken. */
  users?: readonly string[];
  close: () => void;
}

/** Creates a user, or sets a new password. The node generates one unless the form contains one. */
export function PasswordDialog({ user, users = [], close }: PasswordDialogProps) {
  const self = useCaller();
  const [name, setName] = useState(user ?? '');
  const [password, setPassword] = useState('');
  const [old, setOld] = useState('');
  const isOwnSession = self?.mechanism === 'Session' && self.name === name;
  const mutation = useApiMutation<Schema['User']>();
  const taken = user === undefined && users.includes(name);
  const call: Call<Schema['User']> = async (fetch) => {
    // A session may not change its own password. Checking the old one first keeps a typo from looking like an ended session.
    if (isOwnSession && !(await logIn(name, old)).data) {
      return {
        error: {
          title: 'Wrong password',
          detail: 'The current password is not accepted.',
          type: '/problems',
          code: 'FORBIDDEN',
        },
        response: new Response(null, { status: 403 }),
      };
    }
    const headers = isOwnSession
      ? { Authorization: `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${name}:${old}`)))}` }
      : {};
    const result = await api.PUT('/api/v1/users/{user}', {
      params: { path: { user: name } },
      body: password ? { password } : {},
      headers,
      fetch,
    });
    const current = result.data?.password ?? password;
    if (result.data && isOwnSession) {
      // The old session has ended with the old password.
      await logIn(name, current);
      setLogin('idle');
    }
    return result;
  };
  if (mutation.data) {
    return <Done name={name} password={mutation.data.password} close={close} />;
  }
  return (
    <Dialog
      title={user === undefined ? 'Create user' : `New password for ${user}`}
      close={close}
      submit={() => taken || mutation.mutate(call)}
    >
      {user === undefined ? (
        <Field label="Name" hint={taken ? 'This user exists already' : 'ACLs call this user User:name'}>
          <Input value={name} change={setName} required maxLength={249} aria-invalid={taken} autoCapitalize="off" />
        </Field>
      ) : (
        <div className="notice leader">Connections with the old password end immediately.</div>
      )}
      {isOwnSession && (
        <Field label="Current password">
          <Input type="password" value={old} change={setOld} required autoComplete="current-password" />
        </Field>
      )}
      <Field label="Password" hint="Leave empty to have one generated">
        <Input
          type="password"
          value={password}
          change={setPassword}
          minLength={8}
          maxLength={1024}
          autoComplete="new-password"
        />
      </Field>
      {!password && name && (
        <Curl of={(fetch) => api.PUT('/api/v1/users/{user}', { params: { path: { user: name } }, body: {}, fetch })} />
      )}
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending || taken}>
          {user === undefined ? 'Create' : 'Set password'}
        </button>
      </footer>
    </Dialog>
  );
}

function Done({ name, password, close }: { name: string; password?: string; close: () => void }) {
  return (
    <Dialog title={`Password of ${name}`} close={close} submit={close}>
      {password ? (
        <>
          <p>Copy the password now. The cluster does not store it, so it cannot be shown again.</p>
          <Code text={password} label="password" />
        </>
      ) : (
        <p>The new password is set.</p>
      )}
      <footer>
        <button type="submit" className="button primary">
          Done
        </button>
      </footer>
    </Dialog>
  );
}
