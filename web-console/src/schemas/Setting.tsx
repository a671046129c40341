import { useId, useState } from 'react';
import type { Call } from '../api/client';
import { useApiMutation } from '../api/mutation';
import type { Right } from '../api/right';
import { Action } from '../ui/Action';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { ProblemNotice } from '../ui/Problem';

interface SettingProps {
  name: string;
  /** What the setting belongs to. */
  of: string;
  value: string;
  /** The possible values and their meanings. */
  options: Record<string, string>;
  needs: Right;
  set: (value: string) => Call<unknown>;
  /** Whether the value comes from the global setting. */
  inherited?: boolean;
  inherit?: Call<unknown>;
}

/** A button that shows a setting and opens a dialog to change it. */
export function Setting(props: SettingProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Action needs={props.needs} title="Change" onClick={() => setOpen(true)}>
        <span className="quiet">{props.name}:</span> {props.value}{' '}
        {props.inherited && <span className="quiet">(global)</span>}
      </Action>
      {open && <SettingDialog {...props} close={() => setOpen(false)} />}
    </>
  );
}

function SettingDialog({
  name,
  of,
  value,
  options,
  set,
  inherited,
  inherit,
  close,
}: SettingProps & { close: () => void }) {
  const [chosen, choose] = useState(value);
  const mutation = useApiMutation(close);
  const group = useId();
  return (
    <Dialog title={`${name} of ${of}`} close={close} submit={() => mutation.mutate(set(chosen))}>
      <div className="stack" role="radiogroup" aria-label={name}>
        {Object.entries(options).map(([option, meaning]) => (
          <label key={option} className="check explained">
            <input type="radio" name={group} checked={option === chosen} onChange={() => choose(option)} />
            <span>
              {option} <small className="quiet">{meaning}</small>
            </span>
          </label>
        ))}
      </div>
      <Curl of={set(chosen)} />
      <ProblemNotice error={mutation.error} />
      <footer>
        {inherit && !inherited && (
          <button type="button" className="button" onClick={() => mutation.mutate(inherit)}>
            Reset to global settings
          </button>
        )}
        <button type="submit" className="button primary" disabled={mutation.isPending}>
          Save
        </button>
      </footer>
    </Dialog>
  );
}
