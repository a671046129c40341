import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { LinkPanel } from './LinkPanel';

export function LinksScreen() {
  const query = useApiQuery(['links'], (fetch) => api.GET('/api/v1/links', { fetch }));
  return (
    <div className="page">
      <div className="head">
        <h1>Links</h1>
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/links', { fetch })]} />
        </div>
      </div>
      <AsyncContent of={query}>
        {({ items }) =>
          items.length === 0 ? (
            <section className="panel" aria-label="List of links">
              <EmptyState title="No links">
                A link copies topics from Kafka or another Jofka cluster with the same offsets, for a migration or a
                standby site. Create one with <code>jofka link create</code>.
              </EmptyState>
            </section>
          ) : (
            items.map((link) => <LinkPanel key={link.spec.name} listed={link} />)
          )
        }
      </AsyncContent>
    </div>
  );
}
