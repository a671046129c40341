import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { forgetCaller, logIn, logOut, useCaller } from '../api/caller';
import { Failure, type Problem } from '../api/client';
import { setLogin } from '../api/login';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

/** Asks for a user and a password. The page stays as it is behind the dialog, so an expired session loses nothing. */
export function LoginDialog() {
  const queries = useQueryClient();
  const before = useCaller();
  const [user, setUser] = useState(before?.name ?? '');
  const [password, setPassword] = useState('');
  const [error, setError] = useState<Error | null>(null);
  const [waiting, setWaiting] = useState(false);
  const submit = async () => {
    setWaiting(true);
    try {
      const { data, error } = await logIn(user, password);
      const problem = error as Problem | undefined;
      if (!data) {
        setError(new Failure(problem?.detail ?? 'The login failed.', problem));
        return;
      }
      setLogin('idle');
      // Another user may see other data.
      await (before?.name === user ? queries.invalidateQueries() : queries.resetQueries());
    } catch {
      setError(new Failure('The node is not responding.'));
    } finally {
      setWaiting(false);
    }
  };
  const decline = async () => {
    // Without this, the node would go on rejecting the expired session.
    await logOut().catch(() => undefined);
    setLogin('declined');
    await forgetCaller(queries);
  };
  return (
    <Dialog
      title={before ? 'Your session has ended' : 'Log in to Jofka'}
      close={() => void decline()}
      submit={() => void submit()}
      covering={!before}
    >
      <Field label="User">
        <Input value={user} change={setUser} required autoComplete="username" autoCapitalize="off" />
      </Field>
      <Field label="Password">
        <Input type="password" value={password} change={setPassword} required autoComplete="current-password" />
      </Field>
      <ProblemNotice error={error} />
      <footer>
        <button type="submit" className="button primary" disabled={waiting}>
          Log in
        </button>
      </footer>
    </Dialog>
  );
}
