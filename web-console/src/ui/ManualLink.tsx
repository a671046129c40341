import { IconHelp } from '@tabler/icons-react';
import { root } from '../api/root';

/** An icon that opens a page of the manual. `SiteIT` checks each page that the console names as `manual: '...'`. */
export function ManualLink({ page, label, className }: { page: string; label: string; className: string }) {
  return (
    <a
      className={className}
      href={`${root}/docs/${page}`}
      target="_blank"
      rel="noreferrer"
      aria-label={label}
      title={label}
    >
      <IconHelp size={18} aria-hidden />
    </a>
  );
}
