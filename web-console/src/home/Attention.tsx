import { IconAlertOctagon, IconAlertTriangle, IconChevronRight, IconInfoCircle } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { ManualLink } from '../ui/ManualLink';
import { Panel } from '../ui/Panel';
import type { Finding } from './findings';
import { useFindings } from './useFindings';

/** More lines would push the cluster out of sight. */
const MAX_SHOWN = 6;

const icons = { urgent: IconAlertOctagon, warning: IconAlertTriangle, fact: IconInfoCircle };

export function Attention() {
  const { problems, facts, loading, unchecked } = useFindings();
  const [showsAll, setShowsAll] = useState(false);
  const none = loading.length > 0 ? 'Checking…' : unchecked.length > 0 ? 'Nothing in what could be checked' : 'Nothing';
  const toggle = problems.length > MAX_SHOWN && (
    <button type="button" className="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? 'Show fewer' : `Show all ${problems.length}`}
    </button>
  );
  return (
    <Panel
      title="Needs attention"
      aside={<span className="quiet">{problems.length || none}</span>}
      actions={toggle}
      bare
    >
      <ul className="findings">
        {[...(showsAll ? problems : problems.slice(0, MAX_SHOWN)), ...facts].map((finding) => (
          <Line key={finding.subject + finding.text.replace(/[^a-z]/g, '').slice(0, 8)} finding={finding} />
        ))}
        {loading.length > 0 && <li className="quiet unchecked">Still loading: {loading.join(', ')}.</li>}
        {unchecked.length > 0 && <li className="quiet unchecked">Not checked: {unchecked.join('; ')}.</li>}
      </ul>
    </Panel>
  );
}

function Line({ finding: { level, subject, text, link, manual } }: { finding: Finding }) {
  const Icon = icons[level];
  return (
    <li className={level}>
      <Link {...link}>
        <Icon size={17} role="img" aria-label={level === 'fact' ? 'note' : level} />
        <span>
          <strong>{subject}</strong> {text}
        </span>
        <IconChevronRight size={16} aria-hidden />
      </Link>
      <ManualLink page={manual} label="Explanation in the manual" className="help" />
    </li>
  );
}
