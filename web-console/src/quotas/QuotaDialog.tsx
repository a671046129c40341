import { useState } from 'react';
import { api, type Call } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { AmountInput } from '../config/AmountInput';
import { type Amount, amountOf, storedValue, unitsOf } from '../config/units';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';
import { clientsOf, type Limit, limits, type Quota } from './limits';

/** Sets the limits of new clients, or changes those of a quota. An empty field removes a limit that the form began with. */
export function QuotaDialog({ quota, close }: { quota?: Quota; close: () => void }) {
  const [clients, setClients] = useState({
    user: quota?.user ?? '',
    clientId: quota?.clientId ?? '',
    ip: quota?.ip ?? '',
  });
  const [typed, setTyped] = useState<Partial<Record<Limit, Amount>>>({});
  const mutation = useApiMutation<Quota>(close);
  const fields = limits
    .filter(([limit]) => (limit === 'connection_creation_rate') === (clients.ip !== ''))
    .map(([limit, label, unit]) => {
      const units = unitsOf(unit);
      const before = String(quota?.limits[limit] ?? '');
      const amount = typed[limit] ?? (units && before ? amountOf(units, before) : { number: before, unit: 'MB' });
      const value =
        amount.number === '' ? (before ? null : undefined) : Number(units ? storedValue(units, amount) : amount.number);
      return { limit, label, units, amount, value };
    });
  const body: Quota = {
    ...Object.fromEntries(Object.entries(clients).filter(([, name]) => name)),
    limits: Object.fromEntries(fields.map(({ limit, value }) => [limit, value])),
  };
  const call: Call<Quota> = (fetch) => api.PATCH('/api/v1/quotas', { body, fetch });
  const isReady =
    clientsOf(clients) !== '' &&
    fields.some(({ value }) => value !== undefined) &&
    !fields.some(({ value }) => Number.isNaN(value));
  return (
    <Dialog
      title={quota ? `Quota of ${clientsOf(quota)}` : 'Set a quota'}
      close={close}
      submit={() => isReady && mutation.mutate(call)}
    >
      {!quota && (
        <div className="pair">
          <Field label="User" hint="* for each user">
            <Input value={clients.user} change={(user) => setClients({ ...clients, user })} />
          </Field>
          <Field label="Client id" hint="* for each client id">
            <Input value={clients.clientId} change={(clientId) => setClients({ ...clients, clientId })} />
          </Field>
          <Field label="IP address" hint="Instead of the other two">
            <Input value={clients.ip} change={(ip) => setClients({ ...clients, ip })} />
          </Field>
        </div>
      )}
      <p className="quiet">Each node applies the limits by itself. {quota && 'Empty a field to remove its limit.'}</p>
      {fields.map(({ limit, label, units, amount }) =>
        units ? (
          <AmountInput
            key={limit}
            label={label}
            units={units}
            amount={amount}
            change={(next) => setTyped({ ...typed, [limit]: next })}
          />
        ) : (
          <Field key={limit} label={label}>
            <Input
              type="number"
              min={0}
              step="any"
              value={amount.number}
              change={(number) => setTyped({ ...typed, [limit]: { ...amount, number } })}
            />
          </Field>
        ),
      )}
      {isReady && <Curl of={call} />}
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={!isReady || mutation.isPending}>
          Save
        </button>
      </footer>
    </Dialog>
  );
}
