import { Link } from '@tanstack/react-router';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';

export function SubjectLink({ subject, version }: { subject: string; version?: number }) {
  return (
    <Link to="/schemas/$subject" params={{ subject }} search={{ version: version?.toString() }}>
      {subject}
      {version !== undefined && `, version ${version}`}
    </Link>
  );
}

/** Links to the versions that have a schema id. */
export function Usages({ id }: { id: number }) {
  const { data, error } = useApiQuery(
    ['schema', id],
    (fetch) => api.GET('/schemas/ids/{id}/versions', { params: { path: { id }, query: { deleted: true } }, fetch }),
    {
      everyMs: false,
    },
  );
  return (
    <ul>
      {error && <li>{error.message}</li>}
      {data?.length === 0 && <li>Id {id}, in a subject that you may not describe</li>}
      {data?.map((usage) => (
        <li key={`${usage.version} ${usage.subject}`}>
          <SubjectLink {...usage} />
        </li>
      ))}
    </ul>
  );
}
