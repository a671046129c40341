import { IconLogin2, IconUser } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { forgetCaller, needsNoLogin, logOut, useCaller } from '../api/caller';
import { setLogin } from '../api/login';
import { Dialog } from '../ui/Dialog';
import { PasswordDialog } from '../users/PasswordDialog';

/** The user of this page, or a button to log in. Shows nothing if the node does not check who callers are. */
export function Account() {
  const caller = useCaller();
  const [open, setOpen] = useState(false);
  if (caller === undefined || needsNoLogin(caller)) {
    return null;
  }
  if (caller === null) {
    return (
      <button type="button" className="button account" onClick={() => setLogin('asking')}>
        <IconLogin2 size={16} aria-hidden />
        <span>Log in</span>
      </button>
    );
  }
  return (
    <>
      <button
        type="button"
        className="button plain account"
        aria-label={`Logged in as ${caller.name}`}
        onClick={() => setOpen(true)}
      >
        <IconUser size={16} aria-hidden />
        <span>{caller.name}</span>
      </button>
      {open && <AccountDialog name={caller.name} mechanism={caller.mechanism} close={() => setOpen(false)} />}
    </>
  );
}

interface AccountDialogProps {
  name: string;
  mechanism: string;
  close: () => void;
}

function AccountDialog({ name, mechanism, close }: AccountDialogProps) {
  const queries = useQueryClient();
  // Otherwise, the browser itself sends a password or a certificate.
  const session = mechanism === 'Session';
  const [changing, setChanging] = useState(false);
  const leave = async () => {
    await queries.cancelQueries();
    await logOut();
    close();
    await forgetCaller(queries);
    setLogin('asking');
  };
  if (changing) {
    return <PasswordDialog user={name} close={close} />;
  }
  return (
    <Dialog title={name} close={close} submit={() => void leave()}>
      <p>
        {session
          ? 'You are logged in on all nodes of this cluster. The session ends after 15 minutes without a request.'
          : 'The browser logs you in with each request. Close it to log out.'}
      </p>
      <footer>
        {(session || mechanism === 'Basic') && (
          <button type="button" className="button" onClick={() => setChanging(true)}>
            New password
          </button>
        )}
        {session && (
          <button type="submit" className="button primary">
            Log out
          </button>
        )}
      </footer>
    </Dialog>
  );
}
