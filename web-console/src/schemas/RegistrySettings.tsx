import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { Setting } from './Setting';
import { orElse, rightOn } from './subjects';

const levels = {
  BACKWARD: 'A new version can read the data of the previous one. Upgrade consumers first.',
  BACKWARD_TRANSITIVE: 'A new version can read the data of all earlier ones.',
  FORWARD: 'The previous version can read the data of a new one. Upgrade producers first.',
  FORWARD_TRANSITIVE: 'All earlier versions can read the data of a new one.',
  FULL: 'Backward and forward compatible with the previous version.',
  FULL_TRANSITIVE: 'Backward and forward compatible with all earlier versions.',
  NONE: 'Every change is allowed.',
};

const policies = {
  STRICT: 'The reading JSON schema must accept every value that the writing one does.',
  LENIENT: 'Optional properties can also be added and removed.',
};

const modes = {
  READWRITE: 'Schemas can be registered and deleted.',
  READONLY: 'Schemas cannot be registered or deleted.',
  READONLY_OVERRIDE: 'As the global mode: read-only, even for subjects with their own mode.',
  IMPORT: 'Schemas keep the ids and versions of another registry. Requires that none exist yet.',
};

/** The compatibility level and mode of a subject, or the global ones. */
export function RegistrySettings({ subject, withPolicy }: { subject?: string; withPolicy?: boolean }) {
  const path = { subject: subject ?? '' };
  const readConfig =
    (defaultToGlobal: boolean): Call<Schema['RegistryConfig']> =>
    (fetch) =>
      subject
        ? api.GET('/config/{subject}', { params: { path, query: { defaultToGlobal } }, fetch })
        : api.GET('/config', { fetch });
  const readMode =
    (defaultToGlobal: boolean): Call<Schema['RegistryMode']> =>
    (fetch) =>
      subject
        ? api.GET('/mode/{subject}', { params: { path, query: { defaultToGlobal } }, fetch })
        : api.GET('/mode', { fetch });
  const setConfig =
    (body: Schema['RegistryConfigChange']): Call<unknown> =>
    (fetch) =>
      subject ? api.PUT('/config/{subject}', { params: { path }, body, fetch }) : api.PUT('/config', { body, fetch });
  const config = useSetting('config', subject, readConfig);
  const mode = useSetting('mode', subject, readMode);
  const scope = { of: subject ?? 'the registry', needs: rightOn('alterConfigs', subject) };
  return (
    <div className="bar">
      {config.data && (
        <Setting
          {...scope}
          name="Compatibility"
          value={config.data.compatibilityLevel ?? 'BACKWARD'}
          options={levels}
          set={(compatibility) => setConfig({ compatibility })}
          inherited={config.inherited}
          inherit={subject ? (fetch) => api.DELETE('/config/{subject}', { params: { path }, fetch }) : undefined}
        />
      )}
      {config.data && withPolicy && (
        <Setting
          {...scope}
          name="Policy"
          value={config.data.compatibilityPolicy ?? 'STRICT'}
          options={policies}
          set={(compatibilityPolicy) => setConfig({ compatibilityPolicy })}
        />
      )}
      {mode.data && (
        <Setting
          {...scope}
          name="Mode"
          value={mode.data.mode}
          options={modes}
          set={(next) => (fetch) =>
            subject
              ? api.PUT('/mode/{subject}', { params: { path }, body: { mode: next }, fetch })
              : api.PUT('/mode', { body: { mode: next }, fetch })
          }
          inherited={mode.inherited}
          inherit={subject ? (fetch) => api.DELETE('/mode/{subject}', { params: { path }, fetch }) : undefined}
        />
      )}
      {(config.error || mode.error) && <span className="quiet">{(config.error ?? mode.error)?.message}</span>}
    </div>
  );
}

function useSetting<T>(name: string, subject: string | undefined, read: (defaultToGlobal: boolean) => Call<T>) {
  const { data, error } = useApiQuery(['subject', subject, name], read(true), { everyMs: 30_000 });
  const own = useApiQuery(['subject', subject, name, 'own'], orElse(read(false), null), {
    everyMs: 30_000,
    enabled: subject !== undefined,
  });
  return { data, error, inherited: own.data === null };
}
